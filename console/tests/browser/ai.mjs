/** MCP servers and their tools. */
import assert from "node:assert/strict";
import { ask, becomes, button, change, open, test } from "./kit.mjs";
import { strange } from "./sample.mjs";

const key = { mcpName: "weather", namespaceId: "public" };
const read = async () => (await ask("v3/console/ai/mcp", key))?.data;
const tools = async () => (await read()).toolSpec?.tools.map(x => x.name);

test("an MCP server and its tools are created, edited and deleted", async page => {
  await open(page, "ai?ns=public", "table");
  await change(page, "Create MCP server…", "Create", {
    Name: "weather",
    Address: "127.0.0.1:8000",
  });
  const row = page.getByRole("row", { name: "weather" });
  await button(row, "Details").click();
  const schema = '{"type": "object", "maximum": 9223372036854775807}';
  await change(page, "Add tool…", "Save", { Name: "forecast", "Input schema": schema });
  await becomes(tools, ["forecast"]);
  await change(page, "Edit…", "Save", { Description: strange }, row);
  const summary = async () => {
    const x = await read();
    return [x.description, x.version, x.backendEndpoints.map(y => y.port)];
  };
  await becomes(summary, [strange, "1.0.0", [8000]]);
  await change(page, "Edit…", "Save", { Version: "2.0.0" }, row);
  await becomes(summary, [strange, "2.0.0", [8000]]);
  await change(page, "Edit…", "Save", { "Fixed address": true, Address: "https://127.0.0.1" }, row);
  await becomes(summary, [strange, "2.0.0", [443]]);

  const tool = page.locator(".tool");
  await button(tool, "Edit…").click();
  const dialog = page.getByRole("dialog");
  assert.match(await dialog.getByLabel("Input schema").inputValue(), /9223372036854775807/);
  await dialog.getByLabel("Name").fill("outlook");
  await button(dialog, "Save").click();
  await becomes(tools, ["outlook"]);
  await tool.getByText("outlook").waitFor();
  await change(page, "Delete…", "Delete", {}, tool);
  await becomes(tools, []);
  const deletion = page.waitForRequest(x => x.method() === "DELETE");
  await change(page, "Delete…", "Delete", { "All versions": true }, row);
  assert.match((await deletion).url(), /mcpName=weather/);
  await becomes(read, undefined);
});

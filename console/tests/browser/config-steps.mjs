/** What tests of configurations have in common. */
import { readFileSync } from "node:fs";
import { ask, button, open } from "./kit.mjs";
import { staging } from "./sample.mjs";

export const keyOf = (dataId, namespaceId) => ({ dataId, groupName: "DEFAULT_GROUP", namespaceId });

/** The content of a configuration at another node. */
export const content =
  (dataId, namespaceId = "public", groupName = "DEFAULT_GROUP") =>
  async () =>
    (await ask("v3/console/cs/config", { dataId, namespaceId, groupName }))?.data.content;

export const contents = (dataIds, namespaceId) => () =>
  Promise.all(dataIds.map(x => content(x, namespaceId)()));

/** The gray versions of a configuration at another node, with the clients that see them. */
export const gray =
  (key, namespaceId = "public") =>
  async () => {
    const state = await ask("nacre/admin/configs", { key: `DEFAULT_GROUP@@${key}`, namespaceId });
    return state.grayVersions.map(x => [x.name, x.clients]);
  };

/** Somebody else publishes something at the node whose pages are open. */
export const put = (key, text) =>
  ask(
    "v3/console/cs/config",
    {
      ...key,
      type: key.dataId.split(".").at(-1).replace("txt", "text"),
      content: text,
    },
    { method: "POST", node: 0 },
  );

export const publish = (dataId, text) => put(keyOf(dataId, staging.id), text);

export async function write(page, text) {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type(text);
}

/** Publishes a text, and opens it in the editor. */
export async function edit(page, dataId, text) {
  await publish(dataId, text);
  await open(page, `configurations/${dataId}?ns=${staging.id}`, ".cm-content");
}

export async function append(page, text) {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(text);
}

/** Saves an export. Returns the file as `setInputFiles` takes it. */
export async function download(page, name) {
  const [archive] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  const buffer = readFileSync(await archive.path());
  return { name: archive.suggestedFilename(), mimeType: "application/zip", buffer };
}

/** Opens the dialog of an import, up to its preview. */
export async function previewImport(page, file, policy) {
  await button(page, "Import…").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: policy }).check();
  await dialog.locator("input[type=file]").setInputFiles(file);
  await dialog.getByText("to overwrite").waitFor();
  return dialog;
}

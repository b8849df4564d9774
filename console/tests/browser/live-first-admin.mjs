/** The login of nodes that have no administrator yet. */
import assert from "node:assert/strict";
import { open, order, test } from "./kit.mjs";

test(
  "live: the login notices the first administrator, and keeps what was typed",
  async page => {
    await open(page, "", "text=No administrator exists yet.");
    await page.getByLabel("Username").fill("nac");
    await order("password", 1);
    await page.getByText("Forgot your password?").waitFor();
    assert.equal(await page.getByLabel("Username").inputValue(), "nac");
  },
  { user: "" },
);

/** The login at a real Keycloak. tests/system/peers/with_keycloak.py prepares its realm. */
import { button, plan, test } from "./kit.mjs";

const options = { user: "", expects: /request to another host/ };

async function logIn(page, user) {
  await page.goto(`${page.address}#/users`);
  await button(page, "Log in with SSO").click();
  await page.locator("#username").fill(user);
  await page.locator("#password").fill(plan.passwords[user]);
  await page.locator("#kc-login").click();
  await page.getByText(`oidc:${user}`).first().waitFor();
}

test(
  "a role of the realm makes an administrator without a mapper",
  async page => {
    await logIn(page, "alice");
    await page.getByRole("rowheader", { name: "group:developers" }).waitFor();
  },
  options,
);

test(
  "a role of the realm gives the permissions of its entry",
  async page => {
    await logIn(page, "bob");
    await page.getByText(/Your groups:.*developers/).waitFor();
  },
  options,
);

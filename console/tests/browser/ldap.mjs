/** The login at a real directory. tests/system/logins/ldap_recipes_test.py prepares it. */
import { logIn, plan, test } from "./kit.mjs";

async function openUsersAs(page, user) {
  await page.goto(`${page.address}#/users`);
  await logIn(page, user);
  await page.getByText(`ldap:${user}`).first().waitFor();
}

test(
  "a member of the administrators' group manages the entries",
  async page => {
    await openUsersAs(page, plan.operator);
    await page.getByRole("rowheader", { name: /group:.*developers/i }).waitFor();
  },
  { user: "" },
);

test(
  "a member of a group with an entry sees the groups",
  async page => {
    await openUsersAs(page, "alice");
    await page.getByText(/Your groups:.*developers/i).waitFor();
  },
  { user: "" },
);

/** The login at an OIDC provider. tests/system/logins/logins_test.py prepares the provider. */
import assert from "node:assert/strict";
import { button, change, keepPicture, plan, test } from "./kit.mjs";

const options = { user: "", expects: /request to another host/ };
const companyButton = "Log in with SSO";

for (const [way, address] of Object.entries(plan.addresses))
  test(
    `the provider's login leads back to the wanted page ${way}`,
    async page => {
      await page.goto(`${address}#/users`);
      await button(page, companyButton).click();
      await button(page, "carol").click();
      await page.getByText("Your groups: developers").waitFor();
      assert.equal(page.url(), `${address}#/users`);
      await keepPicture(page, "rights");
      await button(page, "Log out").click();
      await button(page, companyButton).waitFor();
      await keepPicture(page, "login");
    },
    options,
  );

test(
  "an administrator of the provider adds a group without a password",
  async page => {
    await page.goto(`${page.address}v1/auth/oidc/login`);
    await button(page, "root").click();
    await page.getByText("oidc:root").waitFor();
    await page.goto(`${page.address}#/users`);
    await change(page, "Create user…", "Create", { Name: "group:testers" });
    await page.getByRole("rowheader", { name: "group:testers" }).waitFor();
    await keepPicture(page, "users");
  },
  options,
);

test(
  "a refusal of the provider is shown",
  async page => {
    await page.goto(page.address);
    await button(page, "使用公司账号登录").click();
    await button(page, "cancel").click();
    await page.getByText("身份提供方拒绝了登录：access_denied").waitFor();
    await keepPicture(page, "refused");
  },
  { ...options, language: "zh-CN" },
);

test(
  "a link with the code of another browser logs nobody in",
  async page => {
    await page.goto(`${page.address}v1/auth/oidc/callback?code=a&state=b`);
    await page.getByText("This login was not started in this tab").waitFor();
  },
  options,
);

/** Joined sites. The node must follow the site of tests/system/console/other_site.py. */
import assert from "node:assert/strict";
import { button, open, plan, test } from "./kit.mjs";

async function keepPicture(page, name) {
  if (plan.pictures) await page.screenshot({ path: `${plan.pictures}/${name}.png` });
}

test("page of sites with a mirror", async page => {
  await open(page, "sites", "text=No data of other sites is stale.");
  const row = name => page.getByRole("table", { name }).getByRole("row", { name: /east/ });
  await row("Followed sites").getByText("1 service").waitFor();
  await row("Mirrored groups").getByText("Current").waitFor();
  await keepPicture(page, "sites");
});

test("page of a service that only another site has", async page => {
  await open(page, "services/east-only?ns=public", "text=Consumers get 2 instances of east.");
  await page.getByRole("row", { name: /10\.1\.0\.1:8080.*east/ }).waitFor();
  await keepPicture(page, "foreign-service");
});

test("list with a service that only another site has", async page => {
  await open(page, "services?ns=public&text=east-only", "text=2 at other sites");
  await keepPicture(page, "foreign-service-list");
});

test("page of a mirrored configuration", async page => {
  await open(
    page,
    "configurations/SHARED@@shared.yaml?ns=public",
    "text=Change it at the site east",
  );
  assert.equal(await button(page, "Delete…").count(), 0);
  await keepPicture(page, "mirror");
});

/**
 * Texts of strangers stay text. A page that took them for markup would load a picture and open a
 * dialog, which each test notices.
 */
import { open, test, visit } from "./kit.mjs";
import {
  empty,
  finance,
  gateway,
  notes,
  orders,
  production,
  strange,
  strangeService,
} from "./sample.mjs";

/** Where such texts are shown, and what has to be opened to see them. */
const places = [
  ["reason of a change", ""],
  ["reason of a change of an instance", `services/${orders.name}?ns=public`],
  ["reason of a change at an address", `address/${orders.instances.at(-1).ip}?ns=public`],
  ["metadata of an instance", `services/${orders.name}?ns=${production.id}`, "Details"],
  ["metadata of a service", `services/${empty.name}?ns=public&tab=settings`],
  ["description of a namespace", "namespaces"],
  ["description in the list of configurations", "configurations?ns=public"],
  ["description of a configuration", `configurations/${notes}?ns=public`],
  ["content of a configuration", `configurations/${notes}?ns=public`, ".cm-content"],
  [
    "earlier content of a configuration",
    `configurations/${notes}?ns=public&tab=history`,
    ".cm-content",
  ],
  ["application of a client", "clients"],
  ["application of a subscriber", `services/${orders.name}?ns=public&tab=subscribers`],
  ["application that has a configuration", `configurations/${gateway}?ns=public&tab=clients`],
  ["message in the list of drafts", `drafts?ns=${finance.id}`],
  ["message of a draft", `drafts/1?ns=${finance.id}`],
  ["user", "users"],
  ["user in the audit log", "audit"],
];

for (const [name, place, part] of places)
  visit(`text: ${name}`, async page => {
    await open(page, place);
    const main = page.locator("main");
    if (part === "Details") await main.getByRole("button", { name: part }).first().click();
    const whole = part?.startsWith(".") ? main.locator(part) : main;
    await whole.getByText(strange).filter({ visible: true }).first().waitFor();
  });

test("text: name of a service, in the list, the search and the title", async page => {
  await open(page, `services?ns=${production.id}`);
  await page.locator("main").getByText(strangeService.name).waitFor();
  await page.getByRole("combobox", { name: "Service" }).first().fill(strangeService.name);
  await page.getByRole("option", { name: strangeService.name }).click();
  await page.getByRole("heading", { name: strangeService.name }).waitFor();
});

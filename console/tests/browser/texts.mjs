/**
 * Texts of strangers stay text. A page that took them for markup would load a picture and open a
 * dialog, which each test notices.
 */
import { open, plan, test, visit } from "./kit.mjs";

const { strange, strangeService } = plan;

/** Where such texts are shown, and what has to be opened to see them. */
const places = [
  ["reason of a change", ""],
  ["reason of a change of an instance", "services/orders?ns=public"],
  ["reason of a change at an address", "address/10.20.3.4?ns=public"],
  ["metadata of an instance", "services/orders?ns=production", "Details"],
  ["metadata of a service", "services/empty?ns=public&tab=settings"],
  ["description of a namespace", "namespaces"],
  ["description in the list of configurations", "configurations?ns=public"],
  ["description of a configuration", "configurations/notes.txt?ns=public"],
  ["content of a configuration", "configurations/notes.txt?ns=public", ".cm-content"],
  [
    "earlier content of a configuration",
    "configurations/notes.txt?ns=public&tab=history",
    ".cm-content",
  ],
  ["application of a client", "clients"],
  ["application of a subscriber", "services/orders?ns=public&tab=subscribers"],
  ["application that has a configuration", "configurations/gateway.yaml?ns=public&tab=clients"],
  ["message in the list of drafts", "drafts?ns=vault"],
  ["message of a draft", "drafts/1?ns=vault"],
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
  await open(page, "services?ns=production");
  await page.locator("main").getByText(strangeService).waitFor();
  await page.getByRole("combobox", { name: "Service" }).first().fill(strangeService);
  await page.getByRole("option", { name: strangeService }).click();
  await page.getByRole("heading", { name: strangeService }).waitFor();
});

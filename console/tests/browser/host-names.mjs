/** The DNS names of services. The node must have DNS switched on. */
import { ask, open, test } from "./kit.mjs";

async function openNew(page, serviceName, text) {
  await ask("v3/admin/ns/service", { serviceName }, { method: "POST" });
  await open(page, `services/${encodeURIComponent(serviceName)}?ns=public`, `text=${text}`);
}

test("page of a service with a DNS name", page =>
  openNew(page, "gift_cards", "gift-cards.DEFAULT-GROUP.public.nacos"));

test("page of a service without a DNS name", page =>
  openNew(page, "providers:a.B::", "No DNS name: its name, group or namespace is not valid"));

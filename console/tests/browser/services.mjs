/** Changes of services and their settings. */
import { ask, change, changes, open, test } from "./kit.mjs";
import { database, empty, strangeService } from "./sample.mjs";

/** Names of services may contain everything but blanks and Chinese characters. */
const { name } = strangeService;

/** What another node knows about a service. */
const settings = serviceName => async () => {
  const details = await ask("v3/admin/ns/service", { serviceName });
  return details && [details.data.protectThreshold, details.data.metadata];
};

test("a service is created", async page => {
  await open(page, "services?ns=public");
  const create = () => change(page, "Create service…", "Create", { Name: name });
  await changes(page, settings(name), create, [0, {}]);
});

test("the settings of a service are changed", async page => {
  await open(page, `services/${empty.name}?ns=public&tab=settings`);
  const fields = { "Protection threshold": "0.5", Value: "other" };
  const edit = () => change(page, "Edit…", "Save", fields);
  await changes(page, settings(empty.name), edit, [0.5, { note: "other" }]);
});

test("a service is removed", async page => {
  await open(page, `services/${empty.name}?ns=public&tab=settings`);
  const remove = () => change(page, "Delete service…", "Delete");
  await changes(page, settings(empty.name), remove, undefined);
});

test("a health check is changed", async page => {
  const read = async () => {
    const { data } = await ask("v3/admin/ns/service", { serviceName: database.name });
    return data.clusterMap.DEFAULT.healthChecker.type;
  };
  await open(page, `services/${database.name}?ns=public&tab=settings`);
  const fields = { HTTP: true, Path: "/health?a=<b>" };
  await changes(page, read, () => change(page, "Edit…", "Save", fields), "HTTP");
});

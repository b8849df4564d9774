import { getValue } from "../../../api/node";
import { requireUnchanged } from "../../../api/unchanged";
import type { ServiceDetails } from "../answers";
import { fieldsOf, type ServiceId } from "../names";

/** Nacos' calls replace all settings, so this checks first that a part of them is still `seen`. */
export async function requireSettings<T>(
  service: ServiceId,
  partOf: (x: ServiceDetails) => T,
  seen: T,
): Promise<void> {
  const now = await getValue<ServiceDetails>("v3/admin/ns/service", fieldsOf(service));
  requireUnchanged(service.name, seen, partOf(now));
}

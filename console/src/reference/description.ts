/** Adapts the node's OpenAPI document to this page. */

interface Schema {
  type?: string;
  description?: string;
  default?: unknown;
  example?: unknown;
  properties?: Record<string, Schema>;
}

interface Parameter {
  description?: string;
  example?: unknown;
  schema?: Schema;
}

interface Operation {
  operationId: string;
  tags: string[];
  parameters?: Parameter[];
  requestBody?: { content: Record<string, { schema?: Schema }> };
  security?: unknown;
}

export interface Description {
  info: { description: string };
  servers: { url: string }[];
  tags: { name: string; description?: string }[];
  security?: unknown;
  components: { securitySchemes?: unknown };
  paths: Record<string, Record<string, Operation>>;
}

/** Such as `/nacos`. Both ports have the login below it. */
export function contextPathOf({ paths }: Description): string {
  const login = "/v3/auth/user/login";
  const found = Object.keys(paths).find(x => x.endsWith(login));
  return found?.slice(0, -login.length) ?? "";
}

function remark(label: string, value: unknown): string {
  if (value === undefined || value === "") return "";
  return ` ${label}: \`${typeof value === "string" ? value : JSON.stringify(value)}\``;
}

/** The viewer would send both. An example may name real data, and a default may reset a value. */
function moveValuesToText(field: Parameter | Schema, schema: Schema): void {
  field.description =
    (field.description ?? "") +
    remark("Default", schema.default) +
    remark("Example", field.example ?? schema.example);
  delete field.example;
  delete schema.example;
  delete schema.default;
}

function clearForm({ properties = {} }: Schema): void {
  for (const field of Object.values(properties)) {
    moveValuesToText(field, field);
    // Without an example, the viewer makes up "string" or 0.
    field.example = field.type === "array" ? [] : "";
  }
}

function clearFields({ parameters = [], requestBody }: Operation): void {
  for (const x of parameters) moveValuesToText(x, x.schema ?? {});
  for (const [type, { schema }] of Object.entries(requestBody?.content ?? {}))
    if (schema && type.includes("form")) clearForm(schema);
}

export function adapt(description: Description): void {
  description.info.description +=
    "\n\n**Try it out** sends real calls to this node, with your console login.";
  description.servers = [{ url: location.origin }];
  // The viewer would offer a second login.
  delete description.security;
  delete description.components.securitySchemes;
  for (const operation of Object.values(description.paths).flatMap(x => Object.values(x))) {
    delete operation.security;
    clearFields(operation);
  }
}

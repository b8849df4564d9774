/** Starts the API reference, a page of its own next to the console. */
import { get } from "../api/node";

declare const SwaggerUIBundle: (options: object) => void;

void get("nacre/admin/openapi.json").then(spec =>
  SwaggerUIBundle({ spec, dom_id: "main", validatorUrl: null, docExpansion: "none" }),
);

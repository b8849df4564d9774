/** Sends the viewer's calls as the console does: through its proxy, and with its login. */
import { urlOf } from "../api/node";
import { setting } from "../api/settings";

/** The viewer shows this as a curl command, and passes it to `userFetch`. */
export interface Call {
  url: string;
  headers: Record<string, string>;
  userFetch?: (url: string, call: Call) => Promise<Response>;
}

/** A proxy has its own name for the context path. The node serves `/nacre` below it too. */
function reachablePath(path: string, contextPath: string): string {
  const folder = urlOf("").pathname;
  return folder + path.slice(`${path}/`.startsWith(`${contextPath}/`) ? contextPath.length + 1 : 1);
}

export function prepareCall(call: Call, contextPath: string): Call {
  const url = new URL(call.url);
  url.pathname = reachablePath(url.pathname, contextPath);
  call.url = url.href;
  const token = setting("token");
  // With a token, a login would not check the password.
  if (token && !url.pathname.endsWith("/login")) {
    call.headers.Authorization = "Bearer <token>";
    call.userFetch = (address, x) =>
      fetch(address, { ...x, headers: { ...x.headers, Authorization: `Bearer ${token}` } });
  }
  return call;
}

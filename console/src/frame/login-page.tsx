/** The login for people who manage users while authentication is off. Nacos has this address too. */
import { useEffect } from "preact/hooks";
import { useMe } from "../api/me";
import { leaveBriefly } from "../api/unsaved";
import { Login } from "./login";
import { to } from "./place";

export function LoginPage() {
  const { user } = useMe();
  useEffect(() => {
    if (user) location.replace(to(""));
  }, [user]);
  const onLogin = () => {
    location.hash = to("users");
    leaveBriefly();
    return Promise.resolve();
  };
  return user ? null : <Login onLogin={onLogin} />;
}

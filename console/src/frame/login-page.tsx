/** The login for administrators while authentication is off. Nacos has this address too. */
import { useEffect } from "preact/hooks";
import { useMe } from "../api/me";
import { leaveBriefly } from "../api/unsaved";
import type { Page } from "./frame";
import { Login } from "./login";
import { replacePlace, to } from "./place";

export const LoginPage: Page = ({ place }) => {
  const { user } = useMe();
  const back = place.query.get("back");
  // A link must not lead to another site.
  const next = back?.startsWith("#/") ? back : to("");
  useEffect(() => {
    if (user) location.replace(next);
  }, [user, next]);
  const onLogin = () => {
    replacePlace(next);
    leaveBriefly();
    return Promise.resolve();
  };
  return user ? null : <Login onLogin={onLogin} />;
};

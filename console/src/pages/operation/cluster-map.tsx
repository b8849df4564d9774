/** The nodes on a circle, and the links between them. The table of members has the same data. */
import type { Member } from "../../api/answers";
import { duration, number, t } from "../../words/language";
import type { MemberRow } from "./cluster";

/** `nacre/admin/cluster`, as far as it is shown. */
export interface Links {
  members?: {
    address: string;
    state: Member["state"];
    peer?: { connected: boolean; lagMs: number };
  }[];
}

const size = { width: 480, height: 300, radius: 30 };

/** Up to this many nodes, the links have texts. */
const labelledMax = 4;

function placeOf(i: number, count: number): { x: number; y: number } {
  const angle = Math.PI / 2 + (2 * Math.PI * (i + (count % 2 ? 0.5 : 0))) / count;
  const [x, y] = [Math.cos(angle + Math.PI / count), Math.sin(angle + Math.PI / count)];
  return {
    x: size.width / 2 + x * (size.width / 2 - 78),
    y: size.height / 2 + y * (size.height / 2 - 58),
  };
}

export function ClusterMap({
  members,
  links,
}: {
  members: MemberRow[];
  links: { node: string; answer: Links }[];
}) {
  const places = members.map((_, i) => placeOf(i, members.length));
  const works = (x: MemberRow) => x.state !== "DOWN";
  /** What both ends report about a link. */
  const linkOf = (a: MemberRow, b: MemberRow) => {
    const ends = links.flatMap(({ node, answer }) => {
      const other = node === a.address ? b : node === b.address ? a : undefined;
      const peer = answer.members?.find(x => x.address === other?.address)?.peer;
      return peer ? [peer] : [];
    });
    return {
      isOpen:
        [a, b].every(x => works(x) && x.state !== "SUSPICIOUS") && ends.every(x => x.connected),
      lagMs: Math.max(0, ...ends.map(x => x.lagMs)),
    };
  };
  const pairs = members.flatMap((a, i) =>
    members.slice(i + 1).map((b, j) => [a, b, i, i + j + 1] as const),
  );
  return (
    <svg
      class="map"
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={t("Connections between nodes")}
    >
      <defs>
        <linearGradient id="pearl">
          <stop offset="0" stop-color="#2fb7a8" />
          <stop offset=".5" stop-color="#7f9be8" />
          <stop offset="1" stop-color="#d58fc9" />
        </linearGradient>
      </defs>
      {pairs.map(([a, b, i, j]) => {
        const [from, end] = [places[i]!, places[j]!];
        const link = linkOf(a, b);
        return (
          <g key={`${a.address} ${b.address}`}>
            <line
              class={link.isOpen ? "wire" : "wire fails"}
              x1={from.x}
              y1={from.y}
              x2={end.x}
              y2={end.y}
            />
            {(members.length <= labelledMax || !link.isOpen) && (
              <text
                class="faint"
                x={(from.x + end.x) / 2}
                y={(from.y + end.y) / 2 - 6}
                text-anchor="middle"
              >
                {link.isOpen ? duration(link.lagMs) : t("disconnected")}
              </text>
            )}
          </g>
        );
      })}
      {members.map((x, i) => {
        const { x: left, y: top } = places[i]!;
        const isAbove = top < size.height / 2;
        return (
          <g key={x.address} class={works(x) ? undefined : "fails"}>
            <circle class={x.leader ? "lead" : undefined} cx={left} cy={top} r={size.radius} />
            <text x={left} y={top + 5} text-anchor="middle" font-weight="650">
              {works(x) ? (x.clients === undefined ? "–" : number(x.clients)) : t("down")}
            </text>
            <text x={left} y={isAbove ? top - 40 : top + 50} text-anchor="middle">
              {x.address}
            </text>
            {x.leader && (
              <text class="faint" x={left + 42} y={top + 4}>
                {t("Leader")}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
}

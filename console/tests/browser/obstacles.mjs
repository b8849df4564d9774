/** Pages put each obstacle of a node's verdict into words, and are green only without any. */
import assert from "node:assert/strict";
import { becomes, button, change, keepPicture, open, plan, rewrite, test } from "./kit.mjs";

const node = "10.0.0.9:8848";
const obstacle = code => ({ code, text: "text of the node", count: 7, node, detail: "cause" });

// The code, and a part of its line in English and in Chinese.
const ofBridges = [
  ["paused", "Paused", "已暂停"],
  ["node-missing", `${node} has not reported`, `${node} 没有报告`],
  ["disk-fails", `${node} can't write to its disk`, `${node} 无法写入磁盘`],
  ["services-problem", `${node} can't sync services: cause`, "无法同步服务：cause"],
  ["refused-by-nacos", "Nacos rejects cause", "Nacos 拒绝 cause"],
  ["refused-by-nacre", "nacre can't store cause", "nacre 无法保存 cause"],
  ["conflicts", "changed on both sides: 7", "7 个配置在两侧都被修改"],
  ["configs-refused", "can't be copied to nacre: 7", "7 个配置无法复制"],
  ["configs-problem", "not in sync: cause", "配置未同步：cause"],
  ["removals-held", "on hold: 7", "已没有 7 个实例"],
  ["copying", "to be synced: 7", "7 项待同步"],
  ["not-compared", "no recent comparison", "没有比对过"],
  ["slow", "only after 7 s", "需要 7 秒"],
  ["differences", "Nacos and nacre: 7", "7 处差异"],
  ["clients", "still use Nacos: 7", "7 个客户端"],
  ["clients-unknown", `${node} doesn't say who still uses it: cause`, `谁还在使用 ${node}`],
  ["ai-not-compared", "nacre bridge ai copies them", "nacre bridge ai 会复制"],
  ["open", "not protected: cause", "未受保护：cause"],
  ["of-a-later-release", "text of the node", "text of the node"],
];
const onlyAgainstStop = ["clients", "clients-unknown", "ai-not-compared", "open"];

const ofDrains = [
  ["load-balancers", "Load balancers", "负载均衡器"],
  ["report", `${node} must report`, `${node} 报告`],
  ["data", `${node} must copy`, `${node} 复制`],
  ["majority", "no majority: cause", "多数派：cause"],
  ["no-other-node", "No other node", "没有其他节点"],
  ["leader", "become the leader", "成为 Leader"],
  ["clients", "still move: 7", "7 个客户端需要迁移"],
  ["returned-clients", "came back: 7", "7 个客户端又连了回来"],
  ["registering-clients", "their new nodes: 7", "7 个客户端在新节点上注册"],
];

const ofCallers = [
  ["no-administrator", "once there is an administrator", "创建管理员之后"],
  ["earlier-connections", "Restart these applications", "请重启这些应用"],
  ["unchecked", "unchecked password: 7", "7 个调用方"],
  ["too-short", "only goes back to 1 Jan", "只能追溯到 1月1日"],
  ["node-missing", `No response from ${node}`, `${node} 没有响应`],
];

const verdictWith = (codes, more) => ({
  name: "nacos",
  servers: ["http://10.0.0.1:8848"],
  canMove: codes.every(x => onlyAgainstStop.includes(x)),
  obstacles: codes.map(obstacle),
  fromNacos: 12,
  toNacos: 3,
  delayMs: 40,
  ageMs: 41_000,
  equalConfigurations: 5,
  heldInstances: 0,
  holdingNodes: [],
  ...more,
});

/** Shows a bridge, which has no Nacos in these tests. `asked` is the answer that includes Nacos. */
async function showBridge(page, codes, { listed, asked, hasJoined = true } = {}) {
  const bridges = [
    verdictWith(
      codes.filter(x => !onlyAgainstStop.includes(x)),
      listed,
    ),
  ];
  const json = verdictWith(codes, { canStop: codes.length === 0 });
  const clients = [{ ip: "10.0.0.7", app: "shop", version: "2.5.1", uses: "services" }];
  await page.goto("about:blank");
  await page.unroute(/admin\/live/);
  await page.route(/bridges\/verdict/, x => x.fulfill(asked ?? { json }));
  await page.route(/bridges\/clients/, x => x.fulfill({ json: { clients } }));
  await rewrite(page, "admin/bridges?node=all", x => {
    x.joined = hasJoined ? { bridges, missingNodes: [] } : undefined;
  });
  await open(page, "bridges");
}

async function isNotGreen(page, text) {
  await page.locator("main").getByText(text).first().waitFor();
  assert.equal(await page.locator("main .works").count(), 0, text);
}

async function listsAll(page, rows, column) {
  await page.locator("main .obstacles li").first().waitFor();
  const lines = await page.locator("main .obstacles li").allInnerTexts();
  rows.forEach((x, i) => assert.ok(lines[i].includes(x[column]), `${x[0]}: ${lines[i]}`));
}

test("obstacle: each one of a bridge is named, and keeps the page from being green", async page => {
  for (const [code, words] of ofBridges) {
    await showBridge(page, [code]);
    await isNotGreen(page, words);
  }
});

for (const [language, column] of [
  ["en-GB", 1],
  ["zh-CN", 2],
])
  test(
    `obstacle: all codes have words in ${language}`,
    async page => {
      await showBridge(
        page,
        ofBridges.map(x => x[0]),
      );
      await page.getByRole("cell", { name: "shop" }).waitFor();
      await listsAll(page, ofBridges, column);
      await keepPicture(page, `obstacles-bridge-${language}`);
      await page.goto("about:blank");
      await rewrite(page, "admin/", x => {
        const own = x?.members?.find(y => y.address === x.self);
        if (own) own.state = "DRAINED";
        if (x?.waitsFor) x.obstacles = ofDrains.map(y => obstacle(y[0]));
        if (x?.joined?.obstacles) x.joined.obstacles = ofCallers.map(y => obstacle(y[0]));
      });
      for (const [name, place, rows] of [
        ["drain", "cluster", ofDrains],
        ["callers", "users?tab=callers", ofCallers],
        ["node", "node", ofDrains],
      ]) {
        await page.goto("about:blank");
        await open(page, place);
        await listsAll(page, rows, column);
        assert.ok((await page.locator("main .obstacles").first().boundingBox()).width > 250, name);
        await keepPicture(page, `obstacles-${name}-${language}`);
      }
    },
    { language, width: 1280 },
  );

test(
  "obstacle: a bridge is only green with a complete and current verdict",
  async page => {
    await showBridge(page, []);
    await page.locator("main .works", { hasText: "Nacos can be stopped after" }).waitFor();
    await page.getByText("41 sec ago").waitFor();
    await keepPicture(page, "bridge-green");
    await button(page, "Live").click();
    await isNotGreen(page, "The current status is unknown.");
    await showBridge(page, [], { asked: { status: 503, json: { error: "Nacos is slow" } } });
    await isNotGreen(page, "Nacos is slow");
    const listed = { canMove: false, obstacles: [obstacle("slow")] };
    const isAsked = page.waitForResponse(x => x.url().includes("/verdict") && x.ok());
    await showBridge(page, [], { listed });
    await isAsked;
    await isNotGreen(page, "only after 7 s");
    const stopped = verdictWith([], { finished: true, nacosStopped: true, canStop: false });
    await showBridge(page, [], { asked: { json: stopped } });
    await isNotGreen(page, "run nacre bridge remove");
    await showBridge(page, [], { hasJoined: false });
    await isNotGreen(page, "This node gives no result");
  },
  { expects: /status 503/ },
);

test("obstacle: held removals are accepted at the nodes that have them", async page => {
  const listed = { heldInstances: 7, holdingNodes: plan.nodes.slice(1) };
  const asked = [];
  await page.route(/bridges\/removals/, x => {
    asked.push(x.request().postDataJSON().node);
    return x.fulfill({ json: { accepted: true } });
  });
  await showBridge(page, ["removals-held"], { listed });
  await change(page, "Confirm removal…", "Remove instances");
  assert.deepEqual(asked, listed.holdingNodes);
});

test("obstacle: a decision about a conflict names its current version", async page => {
  const key = { namespaceId: "public", groupName: "DEFAULT_GROUP", dataId: "both.txt" };
  const answerWith = nacos => {
    const conflicts = nacos ? [{ ...key, nacre: "ours", nacos }] : [];
    const bridges = [{ name: "nacos", configurations: { conflicts } }];
    const joined = { bridges: [verdictWith(["conflicts"])], missingNodes: [] };
    return { nodes: [{ node, status: 200, answer: { bridges } }], joined };
  };
  let [shown, stored] = ["first", "first"];
  const sent = [];
  await page.route(/bridges\/verdict/, x => x.fulfill({ json: verdictWith(["conflicts"]) }));
  await page.route(/admin\/bridges\?/, x => x.fulfill({ json: answerWith(stored) }));
  await page.route(/bridges\/configurations/, x => {
    sent.push(x.request().postDataJSON().outdated);
    return x.fulfill({ json: { done: true } });
  });
  await rewrite(page, "admin/bridges?node=all", x => Object.assign(x, answerWith(shown)));
  const follow = async version => {
    shown = stored = version;
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
  };
  const dialog = page.getByRole("dialog");
  await open(page, "bridges");
  await button(page, "Keep nacre's…").click();
  stored = "unseen";
  await button(dialog, "Keep").click();
  await dialog.getByText("so nothing was changed").waitFor();
  await button(dialog, "Cancel").click();

  await button(page, "Keep nacre's…").click();
  await follow("second");
  await dialog.getByText("It has changed again").waitFor();
  await keepPicture(page, "conflict-changed");
  await button(dialog, "Keep").click();
  await page.getByText("both.txt will be synced").waitFor();
  assert.deepEqual(sent, ["second"]);

  await button(page, "Keep Nacos'…").click();
  await follow(undefined);
  await dialog.getByText("no longer reported").waitFor();
  await becomes(() => button(dialog, "Keep").isEnabled(), false);
});

// Runs the commands of the tests with the SDK. Commands are lines of JSON on stdin, answers and
// events on stdout (see ../README.md). The log of the SDK goes to stderr.
'use strict';

const readline = require('readline');
const { setTimeout: sleep } = require('timers/promises');
const util = require('util');
const { NacosConfigClient, NacosNamingClient } = require('nacos');

const [serverAddress, namespace] = process.argv.slice(2);

function tell(line) {
  process.stdout.write(JSON.stringify(line) + '\n');
}

function log(level) {
  return (...parts) => {
    const text = util.format(...parts);
    console.error(`${new Date().toISOString()} ${level} ${text}`);
    const push = text.match(/^\[PushReceiver\] received push data: (.*) from \S+$/s);
    if (push) tell({ event: 'datagram', number: Number(JSON.parse(push[1]).lastRefTime) });
    if (text.startsWith('[NameProxy][REGISTER-SERVICE]')) tell({ event: 'registers' });
  };
}

const urllib = require(require.resolve('urllib', { paths: [require.resolve('nacos-naming')] }));
// What the client uses anyway, given by hand to hear of its beats and queries.
const httpclient = {
  async request(url, options) {
    const result = await urllib.request(url, options);
    const { status, data } = result;
    const text = `${options.method} ${url} ${JSON.stringify(options.data)} -> ${status} ${data}`;
    console.error(text.slice(0, 2000));
    if (url.endsWith('/instance/beat')) tell({ event: 'beat' });
    if (url.endsWith('/instance/list')) tell({ event: 'query' });
    return result;
  },
};

// The config client repeats failed requests without a pause.
const pausingHttpclient = {
  async request(url, options) {
    try {
      const result = await httpclient.request(url, options);
      if (result.status >= 400 && result.status !== 404) await sleep(200);
      return result;
    } catch (error) {
      await sleep(200);
      throw error;
    }
  },
};

function instance({ ip, port, cluster, weight, metadata, persistent }) {
  const kind = persistent ? { ephemeral: false } : {};
  return { ip, port, clusterName: cluster, weight, metadata, ...kind };
}

// The listener runs inside the call that brought the change.
function origin() {
  return new Error().stack.includes('_handlePushMessage') ? 'push' : 'query';
}

async function run(client, command) {
  const { service, group } = command;
  switch (command.do) {
    case 'register':
      await client.registerInstance(service, instance(command), group);
      return 'ok';
    case 'deregister':
      await client.deregisterInstance(service, instance(command), group);
      return 'ok';
    case 'list':
      return await client.getAllInstances(service, group, '', Boolean(command.subscribed));
    case 'subscribe':
      client.subscribe({ serviceName: service, groupName: group }, hosts => {
        tell({ event: 'changed', hosts, by: origin() });
      });
      return 'ok';
    case 'status':
      return await client.getServerStatus();
    default:
      throw new Error(command.do);
  }
}

async function runConfig(client, { do: action, dataId, group, content }) {
  switch (action) {
    case 'publish':
      return (await client.publishSingle(dataId, group, content)) ? 'ok' : 'refused';
    case 'get':
      return await client.getConfig(dataId, group);
    case 'listen':
      client.subscribe({ dataId, group }, text => {
        tell({ event: 'changed', dataId, content: text });
      });
      return 'ok';
    case 'remove':
      return (await client.remove(dataId, group)) ? 'ok' : 'refused';
    default:
      throw new Error(action);
  }
}

async function main() {
  Error.stackTraceLimit = 50;
  const logger = { debug: log('debug'), info: log('info'), warn: log('warn'), error: log('error') };
  const serverList = serverAddress.split(",");
  const { DRIVER_USER: username, DRIVER_PASSWORD: password } = process.env;
  const client = new NacosNamingClient({
    logger, serverList, namespace, httpclient, username, password,
  });
  client.on('error', logger.error);
  await client.ready();
  let configs = null;
  const configClient = () => {
    if (!configs) {
      configs = new NacosConfigClient({
        serverAddr: serverAddress, namespace, httpclient: pausingHttpclient, username, password,
      });
      configs.on('error', logger.error);
    }
    return configs;
  };
  tell({ answer: 'ready' });
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const command = JSON.parse(line);
    if (command.do === 'quit') {
      await client.close();
      if (configs) await configs.close();
      tell({ answer: 'bye' });
      process.exit(0);
    }
    try {
      const answer = command.dataId
        ? await runConfig(configClient(), command) : await run(client, command);
      tell({ answer });
    } catch (error) {
      logger.error(error);
      tell({ error: String(error) });
    }
  }
  process.exit(3); // Whoever gave the commands is gone.
}

main();

// mqtt-topic-alias.js [--control]: the connection breaks twice at the same message. The control has no aliases.
const mqtt = require("mqtt");
const { host, isControl, reproduce, sleep, startMosquitto, startProxy } = require("./loopback");

reproduce(async () => {
  let cuts = 0;
  const cut = (data) => (data.includes("second") && cuts++ < 2 ? 0 : undefined);
  const port = await startProxy((await startMosquitto()).port, cut);
  const client = await mqtt.connectAsync({ host, port, protocolVersion: 5, autoAssignTopicAlias: !isControl });
  client.on("error", (error) => console.log("error:", error.message));
  client.on("disconnect", ({ reasonCode }) => console.log("DISCONNECT", reasonCode));
  client.on("packetsend", ({ cmd, payload, topic, properties }) => {
    if (cmd === "publish") console.log("PUBLISH", { payload, topic, ...properties });
  });
  const published = ["first", "second", "third"].map((text) => client.publishAsync("readings", text, { qos: 1 }));
  return Promise.race([Promise.all(published), sleep(10000, false)]);
});

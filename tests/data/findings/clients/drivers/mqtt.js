// MQTT.js: a publisher with automatic topic aliases, and a subscriber with a persistent session.
const mqtt = require("mqtt");
const { checkSubscriptions, drive, eventually, load, log, retry } = require("./common");

const connect = (options) => mqtt.connect("mqtt://server", { keepalive: 5, ...options }).on("error", log);

drive(async () => {
  const publisher = connect({ clientId: "publisher", protocolVersion: 5, autoAssignTopicAlias: true });
  const received = new Set();
  const subscriber = connect({ clientId: "subscriber", clean: false }).on("message", (topic) => received.add(topic));
  const topics = [];
  const pending = new Set();
  await load(200, {
    async publish(i) {
      for (let n = 15 * i; n < 15 * (i + 1); n++) {
        pending.add(n);
        publisher.publish("readings", `${n}`, { qos: 1 }, () => pending.delete(n));
      }
    },
    async subscribe(i) {
      await retry(() => subscriber.subscribeAsync(`device/${i}`, { qos: 1 }));
      topics.push(`device/${i}`);
    },
  });
  await eventually("every publish completes", async () => [...pending]);
  await checkSubscriptions(topics, received, (topic) => publisher.publishAsync(topic, "hello"));
});

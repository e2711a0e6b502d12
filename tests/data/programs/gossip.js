// Tells its peers random numbers over HTTP, and prints what it hears with the time and with what it writes to a file.
const crypto = require('crypto'), fs = require('fs'), http = require('http');

http.createServer((request, answer) => {
      fs.appendFile('heard', request.url, () => answer.end(`${fs.statSync('heard').mtimeMs}`));
    })
    .listen(8000);
setInterval(() => {
  for (const peer of process.argv.slice(2))
    http.get(
            `http://${peer}:8000/${Math.random()}/${crypto.randomUUID()}`,
            (answer) => answer.on('data', (text) => console.log(Date.now(), `${text}`)))
        .on('error', () => {});
}, 50);

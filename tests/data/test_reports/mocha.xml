<testsuite name="Mocha Tests" tests="2" failures="0" errors="2" skipped="-1" timestamp="Mon, 04 Jan 2027 16:00:21 GMT" time="0.01">
<testcase classname="accounts" name="passes" time="0"/>
<testcase classname="accounts" name="password reset" time="0.004"><failure>Expected values to be strictly equal:

90 !== 100


      + expected - actual

      -90
      +100
      
AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:

90 !== 100

    at Context.reset (reset.test.js:7:12)
    at callFn (/usr/share/nodejs/mocha/lib/runnable.js:366:21)
    at Runnable.run (/usr/share/nodejs/mocha/lib/runnable.js:354:5)
    at Runner.runTest (/usr/share/nodejs/mocha/lib/runner.js:666:10)
    at /usr/share/nodejs/mocha/lib/runner.js:789:12
    at next (/usr/share/nodejs/mocha/lib/runner.js:581:14)
    at /usr/share/nodejs/mocha/lib/runner.js:591:7
    at next (/usr/share/nodejs/mocha/lib/runner.js:474:14)
    at Immediate._onImmediate (/usr/share/nodejs/mocha/lib/runner.js:559:5)
    at process.processImmediate (node:internal/timers:483:21)</failure></testcase>
<testcase classname="notes" name="&#x22;before all&#x22; hook for &#x22;lists notes&#x22;" time="0.004"><failure>connect ECONNREFUSED 127.0.0.1:1
Error: connect ECONNREFUSED 127.0.0.1:1
    at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1611:16)</failure></testcase>
</testsuite>

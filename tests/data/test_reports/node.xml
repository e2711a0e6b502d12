<?xml version="1.0" encoding="utf-8"?>
<testsuites>
	<testsuite name="accounts" time="0.003677" disabled="0" errors="0" tests="2" failures="1" skipped="0">
		<testcase name="passes" time="0.000837" classname="test"/>
		<testcase name="password reset" time="0.001377" classname="test" failure="Expected values to be strictly equal:90 !== 100">
			<failure type="testCodeFailure" message="Expected values to be strictly equal:90 !== 100">
Error [ERR_TEST_FAILURE]: Expected values to be strictly equal:

90 !== 100

    at async Promise.all (index 0) {
  code: 'ERR_TEST_FAILURE',
  failureType: 'testCodeFailure',
  cause: AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:
  
  90 !== 100
  
      at TestContext.reset (/src/reset.test.js:7:12)
      at Test.runInAsyncScope (node:async_hooks:206:9)
      at Test.run (node:internal/test_runner/test:796:25)
      at Suite.processPendingSubtests (node:internal/test_runner/test:526:18)
      at Test.postRun (node:internal/test_runner/test:889:19)
      at Test.run (node:internal/test_runner/test:835:12)
      at async Promise.all (index 0)
      at async Suite.run (node:internal/test_runner/test:1135:7)
      at async Test.processPendingSubtests (node:internal/test_runner/test:526:7) {
    generatedMessage: true,
    code: 'ERR_ASSERTION',
    actual: 90,
    expected: 100,
    operator: 'strictEqual'
  }
}
			</failure>
		</testcase>
	</testsuite>
	<testsuite name="notes" time="0.011300" disabled="0" errors="0" tests="1" failures="1" skipped="0">
		<testcase name="lists notes" time="0.000000" classname="test" failure="test did not finish before its parent and was cancelled">
			<failure type="cancelledByParent" message="test did not finish before its parent and was cancelled">
[Error [ERR_TEST_FAILURE]: test did not finish before its parent and was cancelled] { code: 'ERR_TEST_FAILURE', failureType: 'cancelledByParent', cause: 'test did not finish before its parent and was cancelled' }
			</failure>
		</testcase>
	</testsuite>
	<!-- tests 3 -->
	<!-- suites 2 -->
	<!-- pass 1 -->
	<!-- fail 1 -->
	<!-- cancelled 1 -->
	<!-- skipped 0 -->
	<!-- todo 0 -->
	<!-- duration_ms 202.703644 -->
</testsuites>

<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="3" failures="2" errors="0" time="0.911210">
	<testsuite tests="3" failures="2" time="0.009000" name="_/src" timestamp="2027-01-04T16:00:00Z">
		<properties>
			<property name="go.version" value="go1.19.8 linux/amd64"></property>
		</properties>
		<testcase classname="_/src" name="TestPasswordReset" time="0.000000">
			<failure message="Failed" type="">=== RUN   TestPasswordReset&#xA;    reset_test.go:14: &#xA;        &#x9;Error Trace:&#x9;/src/reset_test.go:14&#xA;        &#x9;Error:      &#x9;Not equal: &#xA;        &#x9;            &#x9;expected: 100&#xA;        &#x9;            &#x9;actual  : 90&#xA;        &#x9;Test:       &#x9;TestPasswordReset&#xA;    reset_test.go:13: cleanup: connection refused&#xA;--- FAIL: TestPasswordReset (0.00s)&#xA;</failure>
		</testcase>
		<testcase classname="_/src" name="TestListsNotes" time="0.000000">
			<failure message="Failed" type="">=== RUN   TestListsNotes&#xA;    reset_test.go:19: &#xA;        &#x9;Error Trace:&#x9;/src/reset_test.go:19&#xA;        &#x9;Error:      &#x9;Received unexpected error:&#xA;        &#x9;            &#x9;dial tcp 127.0.0.1:1: connect: connection refused&#xA;        &#x9;Test:       &#x9;TestListsNotes&#xA;--- FAIL: TestListsNotes (0.00s)&#xA;</failure>
		</testcase>
		<testcase classname="_/src" name="TestPasses" time="0.000000"></testcase>
	</testsuite>
</testsuites>
<?xml version="1.0" encoding="utf-8"?><testsuites><testsuite name="pytest" errors="0" failures="2" skipped="0" tests="3" time="0.029" timestamp="2027-01-04T16:16:22.068398"><testcase classname="test_reset" name="test_passes" time="0.000" /><testcase classname="test_reset" name="test_password_reset" time="0.001"><failure message="assert 90 == 100">account = 90

    def test_password_reset(account):
        # The report quotes this line, although no timeout has expired.
&gt;       assert account == 100
E       assert 90 == 100

test_reset.py:15: AssertionError</failure></testcase><testcase classname="test_reset" name="test_lists_notes" time="0.000"><failure message="RuntimeError: GET /notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/ gave up">def test_lists_notes():
        try:
&gt;           raise ConnectionRefusedError(111, "Connection refused")
E           ConnectionRefusedError: [Errno 111] Connection refused

test_reset.py:20: ConnectionRefusedError

The above exception was the direct cause of the following exception:

    def test_lists_notes():
        try:
            raise ConnectionRefusedError(111, "Connection refused")
        except OSError as error:
&gt;           raise RuntimeError("GET /" + "notes/" * 60 + " gave up") from error
E           RuntimeError: GET /notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/notes/ gave up

test_reset.py:22: RuntimeError</failure></testcase></testsuite></testsuites>
import pytest


@pytest.fixture
def account():
    yield 90


def test_passes():
    pass


def test_password_reset(account):
    # The report quotes this line, although no timeout has expired.
    assert account == 100


def test_lists_notes():
    try:
        raise ConnectionRefusedError(111, "Connection refused")
    except OSError as error:
        raise RuntimeError("GET /" + "notes/" * 60 + " gave up") from error

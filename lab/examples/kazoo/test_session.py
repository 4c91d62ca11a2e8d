"""Run with: pip install -r requirements.txt && halab run -- pytest"""
import os
import subprocess
from queue import Queue

import pytest
from kazoo.client import KazooClient, KazooState


def halab(*args):
    subprocess.run(["halab", *args], check=True)


@pytest.fixture
def zk():
    client = KazooClient(os.environ["HALAB_ZOOKEEPER"], timeout=10)
    client.start()
    client.create("/worker", ephemeral=True)
    yield client
    halab("heal")
    client.stop()
    client.close()


@pytest.fixture
def next_state(zk):
    states = Queue()
    zk.add_listener(states.put)
    return lambda: states.get(timeout=60)


def test_cut_suspends_the_client(zk, next_state):
    halab("net", "cut", "client", "zookeeper")
    assert next_state() == KazooState.SUSPENDED


def test_expiry_removes_the_ephemeral_node(zk, next_state):
    session_id, _password = zk.client_id
    halab("expire", str(session_id))

    assert next_state() == KazooState.SUSPENDED
    assert next_state() == KazooState.LOST
    assert next_state() == KazooState.CONNECTED  # with a new session
    zk.sync("/")
    assert zk.exists("/worker") is None

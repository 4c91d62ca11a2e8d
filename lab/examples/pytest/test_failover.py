"""Run with: pip install -r requirements.txt && pytest"""
import json
import os
import subprocess

import pytest
from hdfs_native import Client


@pytest.fixture
def lab():
    """A private lab. It stops when its standard input closes, also if pytest is killed."""
    command = ["halab", "up", "--profile", "fast", "--foreground", "--json"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        yield json.loads(process.stdout.readline())


def halab(lab, *args):
    subprocess.run(["halab", *args], env=os.environ | lab["env"], check=True)


def test_open_file_survives_failover(lab):
    client = Client(lab["endpoints"]["fs"], config_dir=lab["confDir"])

    with client.create("/file") as file:
        file.write(b"before ")
        halab(lab, "kill", "active")
        file.write(b"after")

    with client.read("/file") as file:
        assert file.read() == b"before after"


def test_new_active_serves_without_a_retry(lab):
    config = {"dfs.client.failover.max.attempts": "2"}  # each NameNode once
    halab(lab, "kill", "active")
    halab(lab, "status", "--wait")  # returns when the new active acknowledges writes

    client = Client(lab["endpoints"]["fs"], config, config_dir=lab["confDir"])
    client.mkdirs("/directory")
    assert client.get_file_info("/directory").isdir

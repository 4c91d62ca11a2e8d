"""A workload for `halab run --drill`, with hdfs-native and no retries of its own."""
import os

from hdfs_native import Client

client = Client(os.environ["HALAB_FS"])
data = b"halab" * 20_000
for round in range(5):
    path = f"/work/{os.environ['HALAB_RUN']}-{round}"
    client.mkdirs(path, create_parent=True)
    with client.create(f"{path}/a") as file:
        file.write(data)
    client.rename(f"{path}/a", f"{path}/b")
    with client.read(f"{path}/b") as file:
        assert file.read() == data
    assert client.delete(path, recursive=True)

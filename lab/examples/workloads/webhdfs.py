"""A workload for `halab run --drill`, with the WebHDFS client `hdfs` and no retries of its own."""
import os

from hdfs import InsecureClient

client = InsecureClient(os.environ["HALAB_WEBHDFS"].replace(",", ";"))
data = b"halab" * 20_000
for round in range(5):
    path = f"/work/{os.environ['HALAB_RUN']}-{round}"
    client.makedirs(path)
    client.write(f"{path}/a", data)
    client.rename(f"{path}/a", f"{path}/b")
    with client.read(f"{path}/b") as file:
        assert file.read() == data
    assert client.delete(path, recursive=True)

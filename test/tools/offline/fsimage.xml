<?xml version="1.0"?>
<fsimage><version><layoutVersion>-66</layoutVersion><onDiskVersion>1</onDiskVersion><oivRevision>1be78238728da9266a4f88195058f08fd012bf9c</oivRevision></version>
<NameSection><namespaceId>999490479</namespaceId><genstampV1>1000</genstampV1><genstampV2>1000</genstampV2><genstampV1Limit>0</genstampV1Limit><lastAllocatedBlockId>1073741824</lastAllocatedBlockId><txid>81</txid></NameSection>
<ErasureCodingSection>
<erasureCodingPolicy>
<policyId>1</policyId><policyName>RS-6-3-1024k</policyName><cellSize>1048576</cellSize><policyState>DISABLED</policyState><ecSchema>
<codecName>rs</codecName><dataUnits>6</dataUnits><parityUnits>3</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>2</policyId><policyName>RS-3-2-1024k</policyName><cellSize>1048576</cellSize><policyState>ENABLED</policyState><ecSchema>
<codecName>rs</codecName><dataUnits>3</dataUnits><parityUnits>2</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>3</policyId><policyName>RS-LEGACY-6-3-1024k</policyName><cellSize>1048576</cellSize><policyState>DISABLED</policyState><ecSchema>
<codecName>rs-legacy</codecName><dataUnits>6</dataUnits><parityUnits>3</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>4</policyId><policyName>XOR-2-1-1024k</policyName><cellSize>1048576</cellSize><policyState>DISABLED</policyState><ecSchema>
<codecName>xor</codecName><dataUnits>2</dataUnits><parityUnits>1</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>5</policyId><policyName>RS-10-4-1024k</policyName><cellSize>1048576</cellSize><policyState>DISABLED</policyState><ecSchema>
<codecName>rs</codecName><dataUnits>10</dataUnits><parityUnits>4</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>64</policyId><policyName>RS-4-2-64k</policyName><cellSize>65536</cellSize><policyState>DISABLED</policyState><ecSchema>
<codecName>rs</codecName><dataUnits>4</dataUnits><parityUnits>2</parityUnits></ecSchema>
</erasureCodingPolicy>

<erasureCodingPolicy>
<policyId>65</policyId><policyName>RS-5-2-64k</policyName><cellSize>65536</cellSize><policyState>REMOVED</policyState><ecSchema>
<codecName>rs</codecName><dataUnits>5</dataUnits><parityUnits>2</parityUnits></ecSchema>
</erasureCodingPolicy>

</ErasureCodingSection>

<INodeSection><lastInodeId>16404</lastInodeId><numInodes>20</numInodes><inode><id>16385</id><type>DIRECTORY</type><name></name><mtime>1797607393704</mtime><permission>root:supergroup:0755</permission><nsquota>9223372036854775807</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16386</id><type>DIRECTORY</type><name>dir</name><mtime>1797607391364</mtime><permission>root:people:0755</permission><xattrs><xattr><ns>SYSTEM</ns><name>hsm.block.storage.policy.id</name><val>\0002;</val></xattr><xattr><ns>TRUSTED</ns><name>empty</name><val></val></xattr></xattrs><acls><acl>user:bob:--x</acl><acl>group::r-x</acl><acl>default:user::rwx</acl><acl>default:user:ann:rwx</acl><acl>default:group::r-x</acl><acl>default:group:staff:---</acl><acl>default:mask::rwx</acl><acl>default:other::r-x</acl></acls><nsquota>1000</nsquota><dsquota>1099511627776</dsquota><typeQuota><type>SSD</type><quota>1073741824</quota></typeQuota></inode>
<inode><id>16387</id><type>FILE</type><name>file &amp; &lt;&quot;quoted&quot;&gt; \005c; &apos;it&apos; ä😀</name><replication>3</replication><mtime>1500000000000</mtime><atime>1600000000000</atime><preferredBlockSize>1048576</preferredBlockSize><permission>somebody:people:0670</permission><xattrs><xattr><ns>USER</ns><name>bytes</name><valHex>00ff07</valHex></xattr><xattr><ns>USER</ns><name>text</name><val>a text &amp; more</val></xattr></xattrs><acls><acl>user:ann:rw-</acl><acl>group::r--</acl><acl>group:staff:r-x</acl></acls><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16388</id><type>DIRECTORY</type><name>inherits</name><mtime>1797607391399</mtime><permission>root:people:0775</permission><acls><acl>user:ann:rwx</acl><acl>group::r-x</acl><acl>group:staff:---</acl><acl>default:user::rwx</acl><acl>default:user:ann:rwx</acl><acl>default:group::r-x</acl><acl>default:group:staff:---</acl><acl>default:mask::rwx</acl><acl>default:other::r-x</acl></acls><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16389</id><type>FILE</type><name>too</name><replication>3</replication><mtime>1797607391453</mtime><atime>1797607391399</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:people:0664</permission><acls><acl>user:ann:rwx</acl><acl>group::r-x</acl><acl>group:staff:---</acl></acls><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16390</id><type>DIRECTORY</type><name>hot</name><mtime>1797607392189</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16391</id><type>FILE</type><name>file</name><replication>3</replication><mtime>1797607391606</mtime><atime>1797607391566</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>7</storagePolicyId></inode>
<inode><id>16392</id><type>DIRECTORY</type><name>snap</name><mtime>1797607392364</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16393</id><type>DIRECTORY</type><name>sub</name><mtime>1797607392189</mtime><permission>root:supergroup:0700</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16394</id><type>FILE</type><name>kept</name><replication>3</replication><mtime>1797607391711</mtime><atime>1797607391700</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16395</id><type>FILE</type><name>changed</name><replication>3</replication><mtime>1797607391764</mtime><atime>1797607391738</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0600</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16396</id><type>FILE</type><name>deleted</name><replication>3</replication><mtime>1797607391789</mtime><atime>1797607391768</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16397</id><type>FILE</type><name>renamed2</name><replication>3</replication><mtime>1797607391828</mtime><atime>1797607391810</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16398</id><type>FILE</type><name>moved</name><replication>3</replication><mtime>1797607391875</mtime><atime>1797607391838</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16399</id><type>FILE</type><name>created</name><replication>3</replication><mtime>1797607392238</mtime><atime>1797607392210</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></inode>
<inode><id>16400</id><type>DIRECTORY</type><name>unsnapped</name><mtime>1797607392385</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16401</id><type>DIRECTORY</type><name>striped</name><mtime>1797607393153</mtime><permission>root:supergroup:0755</permission><xattrs><xattr><ns>SYSTEM</ns><name>hdfs.erasurecoding.policy</name><val>\0000;\0000;\0000;\000c;RS-3-2-1024k</val></xattr></xattrs><nsquota>-1</nsquota><dsquota>-1</dsquota></inode>
<inode><id>16402</id><type>FILE</type><name>file</name><replication>1</replication><mtime>1797607393435</mtime><atime>1797607393153</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId><blockType>STRIPED</blockType><erasureCodingPolicyId>2</erasureCodingPolicyId></inode>
<inode><id>16403</id><type>SYMLINK</type><name>link</name><permission>root:supergroup:0777</permission><target>/dir/file &amp; &lt;&quot;quoted&quot;&gt; \005c; &apos;it&apos; ä😀</target><mtime>1797607393513</mtime><atime>1797607393513</atime></inode>
<inode><id>16404</id><type>FILE</type><name>open</name><replication>3</replication><mtime>1797607393704</mtime><atime>1797607393704</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId><file-under-construction><clientName>DFSClient_NONMAPREDUCE_2025912780_1</clientName><clientMachine>127.0.0.1</clientMachine></file-under-construction>
</inode>
</INodeSection>
<INodeReferenceSection><ref><referredId>16398</referredId><name></name><dstSnapshotId>2147483646</dstSnapshotId><lastSnapshotId>0</lastSnapshotId></ref>
<ref><referredId>16397</referredId><name></name><dstSnapshotId>0</dstSnapshotId><lastSnapshotId>0</lastSnapshotId></ref>
<ref><referredId>16397</referredId><name>renamed</name><dstSnapshotId>0</dstSnapshotId><lastSnapshotId>0</lastSnapshotId></ref>
<ref><referredId>16398</referredId><name>moved</name><dstSnapshotId>0</dstSnapshotId><lastSnapshotId>0</lastSnapshotId></ref>
</INodeReferenceSection><SnapshotSection><snapshotCounter>3</snapshotCounter><numSnapshots>2</numSnapshots><snapshottableDir><dir>16392</dir></snapshottableDir>
<snapshot><id>0</id><root><id>16392</id><type>DIRECTORY</type><name>s1</name><mtime>1797607391943</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></root></snapshot><snapshot><id>1</id><root><id>16392</id><type>DIRECTORY</type><name>second</name><mtime>1797607392283</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></root></snapshot></SnapshotSection>
<INodeDirectorySection><directory><parent>16385</parent><child>16386</child><child>16390</child><child>16403</child><child>16404</child><child>16392</child><child>16401</child><child>16400</child></directory>
<directory><parent>16386</parent><child>16387</child><child>16388</child></directory>
<directory><parent>16388</parent><child>16389</child></directory>
<directory><parent>16390</parent><child>16391</child><refChild>0</refChild></directory>
<directory><parent>16392</parent><child>16395</child><child>16394</child><child>16393</child><refChild>1</refChild></directory>
<directory><parent>16401</parent><child>16402</child></directory>
</INodeDirectorySection>
<FileUnderConstructionSection><inode><id>16404</id><path>/open</path></inode>
</FileUnderConstructionSection>
<SnapshotDiffSection><dirDiffEntry><inodeId>16385</inodeId><count>0</count></dirDiffEntry><dirDiffEntry><inodeId>16392</inodeId><count>2</count><dirDiff><snapshotId>1</snapshotId><childrenSize>5</childrenSize><isSnapshotRoot/><name></name><createdListSize>0</createdListSize><deletedInode>16399</deletedInode></dirDiff>
<dirDiff><snapshotId>0</snapshotId><childrenSize>5</childrenSize><isSnapshotRoot/><name></name><createdListSize>2</createdListSize><deletedInode>16396</deletedInode><deletedInoderef>2</deletedInoderef><created><name>created</name></created>
<created><name>renamed2</name></created>
</dirDiff>
</dirDiffEntry><dirDiffEntry><inodeId>16393</inodeId><count>1</count><dirDiff><snapshotId>0</snapshotId><childrenSize>1</childrenSize><name>sub</name><snapshotCopy><mtime>1797607391838</mtime><permission>root:supergroup:0755</permission><nsquota>-1</nsquota><dsquota>-1</dsquota></snapshotCopy>
<createdListSize>0</createdListSize><deletedInoderef>3</deletedInoderef></dirDiff>
</dirDiffEntry><fileDiffEntry><inodeId>16395</inodeId><count>1</count><fileDiff><snapshotId>0</snapshotId><size>0</size><name>changed</name><snapshotCopy><replication>3</replication><mtime>1797607391764</mtime><atime>1797607391738</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></snapshotCopy>
</fileDiff>
</fileDiffEntry><fileDiffEntry><inodeId>16396</inodeId><count>1</count><fileDiff><snapshotId>0</snapshotId><size>0</size><name>deleted</name><snapshotCopy><replication>3</replication><mtime>1797607391789</mtime><atime>1797607391768</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></snapshotCopy>
</fileDiff>
</fileDiffEntry><fileDiffEntry><inodeId>16397</inodeId><count>1</count><fileDiff><snapshotId>0</snapshotId><size>0</size><name>renamed</name><snapshotCopy><replication>3</replication><mtime>1797607391828</mtime><atime>1797607391810</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></snapshotCopy>
</fileDiff>
</fileDiffEntry><fileDiffEntry><inodeId>16398</inodeId><count>1</count><fileDiff><snapshotId>0</snapshotId><size>0</size><name>moved</name><snapshotCopy><replication>3</replication><mtime>1797607391875</mtime><atime>1797607391838</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></snapshotCopy>
</fileDiff>
</fileDiffEntry><fileDiffEntry><inodeId>16399</inodeId><count>1</count><fileDiff><snapshotId>1</snapshotId><size>0</size><name>created</name><snapshotCopy><replication>3</replication><mtime>1797607392238</mtime><atime>1797607392210</atime><preferredBlockSize>134217728</preferredBlockSize><permission>root:supergroup:0644</permission><storagePolicyId>0</storagePolicyId></snapshotCopy>
</fileDiff>
</fileDiffEntry></SnapshotDiffSection>
<SecretManagerSection><currentId>2</currentId><tokenSequenceNumber>1</tokenSequenceNumber><numDelegationKeys>2</numDelegationKeys><numTokens>1</numTokens><delegationKey><id>1</id><key>f988d5706eeab38d</key><expiry>2026-12-25T15:23:04.648</expiry></delegationKey><delegationKey><id>2</id><key>9beacfc878def9ed</key><expiry>2026-12-26T15:23:04.648</expiry></delegationKey><token><owner>root</owner><renewer>renewer</renewer><realUser></realUser><issueDate>2026-12-18T15:23:13.569</issueDate><maxDate>2026-12-25T15:23:13.569</maxDate><sequenceNumber>1</sequenceNumber><masterKeyId>2</masterKeyId><expiryDate>2026-12-19T15:23:13.569</expiryDate></token></SecretManagerSection><CacheManagerSection><nextDirectiveId>3</nextDirectiveId><numDirectives>1</numDirectives><numPools>1</numPools><pool><poolName>pool</poolName><ownerName>ann</ownerName><groupName>staff</groupName><mode>493</mode><limit>1048576</limit><maxRelativeExpiry>3600000000</maxRelativeExpiry></pool>
<directive><id>1</id><path>/dir/file &amp; &lt;&quot;quoted&quot;&gt; \005c; &apos;it&apos; ä😀</path><replication>1</replication><pool>pool</pool><expiration><millis>4000000000000</millis></expiration>
</directive>
</CacheManagerSection>
</fsimage>

-- Migration: TranslatedLog
-- Sample values in every column and field, as this release stored them. For SQLite and PostgreSQL.

INSERT INTO "AuditLog" ("Number", "At", "User", "Token", "From", "Action", "Target", "Before", "After", "Result") VALUES
  (7, 1777896000123456, 'user', 'token', 'from', 'action', 'target', 'before', 'after', 'result');

INSERT INTO "BackupSchedules" ("ClusterId", "Cron", "TimeZone", "TargetId", "KeepCount", "KeepDays", "DueAt", "Problem") VALUES
  ('00000000-0000-4000-8000-000000000001', 'cron', 'timezone', '00000000-0000-4000-8000-000000000001', 7, 7, 1777896000123456, 'problem');

INSERT INTO "Credentials" ("Id", "Name", "User", "Kind", "HasSudoPassword", "ChangedAt", "Version", "ChangedBy", "Scope") VALUES
  ('00000000-0000-4000-8000-000000000001', 'name', 'user', 'PrivateKey', TRUE, 1777896000123456, 7, 'changedby', '192.0.2.0/24');

INSERT INTO "Deliveries" ("Number", "ChannelId", "Notification", "CreatedAt", "Id", "Status", "Attempts", "AttemptedAt", "Problem") VALUES
  (7, '00000000-0000-4000-8000-000000000001', '{"Type":"type","At":"2026-05-04T12:00:00.123456+00:00","Title":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"Lines":[{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"}],"ClusterId":"00000000-0000-4000-8000-000000000001","Cluster":"cluster","Health":"Healthy","DeploymentId":"00000000-0000-4000-8000-000000000001"}', 1777896000123456, '00000000-0000-4000-8000-000000000001', 'Delivered', 7, 1777896000123456, '{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"}');

INSERT INTO "Packages" ("Id", "FileName", "Path", "Size", "Sha256", "Manifest", "RegisteredAt", "HostAddress") VALUES
  ('00000000-0000-4000-8000-000000000001', 'filename', 'path', 7, 'sha256', '{"Version":"v1.34.3","Architecture":"architecture","CniName":"cniname","StandIn":true,"CniManifests":["cnimanifests"],"CniTexts":{"key":"value"},"AddOns":[{"Name":"name","Images":["images"]}],"Binaries":["binaries"],"Images":["images"],"Files":{"key":7},"Notes":["notes"],"FileTime":"2026-05-04T12:00:00.123456+00:00","ContainerdVersion":"containerdversion","PartsJson":"partsjson"}', 1777896000123456, 'hostaddress');

INSERT INTO "AspNetUsers" ("Id", "UserName", "NormalizedUserName", "Email", "NormalizedEmail", "EmailConfirmed", "PasswordHash", "SecurityStamp", "ConcurrencyStamp", "PhoneNumber", "PhoneNumberConfirmed", "TwoFactorEnabled", "LockoutEnd", "LockoutEnabled", "AccessFailedCount", "Blocked") VALUES
  ('00000000-0000-4000-8000-000000000001', 'username', 'normalizedusername', 'email', 'normalizedemail', TRUE, 'passwordhash', 'securitystamp', 'concurrencystamp', 'phonenumber', TRUE, TRUE, 1777896000123456, TRUE, 7, TRUE);

INSERT INTO "Backups" ("Id", "ClusterId", "TargetId", "VerifiedAt", "Backup", "Key") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', 1777896000123456, '{"Id":"00000000-0000-4000-8000-000000000001","ClusterId":"00000000-0000-4000-8000-000000000001","Name":"name","Origin":"Scheduled","TargetId":"00000000-0000-4000-8000-000000000001","FileName":"filename","TakenAt":"2026-05-04T12:00:00.123456+00:00","AddedAt":"2026-05-04T12:00:00.123456+00:00","Size":7,"VerifiedAt":"2026-05-04T12:00:00.123456+00:00","Objects":{"key":7},"Version":"v1.34.3"}', @bytes);

INSERT INTO "BackupTargets" ("Id", "Name", "Target", "Secrets") VALUES
  ('00000000-0000-4000-8000-000000000001', 'name', '{"Name":"name","Id":"00000000-0000-4000-8000-000000000001","S3":{"Endpoint":"endpoint","Bucket":"bucket","AccessKey":"accesskey","Region":"region","Prefix":"prefix","PathStyle":true,"Authorities":"authorities"},"Sftp":{"Host":"host","Port":7,"User":"user","Folder":"folder","HostKey":"hostkey"}}', @bytes);

INSERT INTO "Channels" ("Id", "Name", "Channel", "Secrets", "DueAt", "Claim", "ClaimedUntil") VALUES
  ('00000000-0000-4000-8000-000000000001', 'name', '{"Name":"name","Kind":"Webhook","Id":"00000000-0000-4000-8000-000000000001","Events":["events"],"Clusters":["00000000-0000-4000-8000-000000000001"],"Server":"server","Mail":{"Host":"host","Port":7,"Security":"Tls","User":"user","From":"from","To":["to"]},"Authorities":"authorities","PanelUrl":"panelurl","Language":"language"}', @bytes, 1777896000123456, '00000000-0000-4000-8000-000000000001', 1777896000123456);

INSERT INTO "AspNetRoles" ("Id", "Name", "NormalizedName", "ConcurrencyStamp") VALUES
  ('00000000-0000-4000-8000-000000000001', 'name', 'normalizedname', 'concurrencystamp');

INSERT INTO "ApiTokens" ("Id", "UserId", "Name", "Role", "CreatedAt", "ExpiresAt", "Hash", "ManagesAccounts") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', 'name', 'Operator', 1777896000123456, 1777896000123456, 'hash', TRUE);

INSERT INTO "Clusters" ("Id", "Name", "Spec", "Status", "CreatedAt", "ReadyAt", "Version", "NeededPackageId") VALUES
  ('00000000-0000-4000-8000-000000000001', 'name', '{"Name":"name","PackageId":"00000000-0000-4000-8000-000000000001","Version":"v1.34.3","StandIn":true,"Members":[{"HostId":"00000000-0000-4000-8000-000000000001","HostName":"hostname","NodeName":"nodename","Address":"address","Role":"Worker","LoadBalancer":"Nftables","LoadBalancerReason":"loadbalancerreason","Labels":"labels","GeneratedName":"generatedname"}],"NotCleaned":[{"HostId":"00000000-0000-4000-8000-000000000001","HostName":"hostname","NodeName":"nodename","Address":"address","Role":"Worker","LoadBalancer":"Nftables","LoadBalancerReason":"loadbalancerreason","Labels":"labels","GeneratedName":"generatedname"}],"HasKeptMasters":true,"ApiServerPort":7,"Runtime":"Docker","CgroupDriver":"Cgroupfs","CniManifest":"cnimanifest","AddOns":[{"Name":"name","Images":["images"]}],"EncryptionKey":{"Id":"00000000-0000-4000-8000-000000000001"},"KeptEdits":["keptedits"],"ControlPlane":[],"Workers":[{"HostId":"00000000-0000-4000-8000-000000000001","HostName":"hostname","NodeName":"nodename","Address":"address","Role":"Worker","LoadBalancer":"Nftables","LoadBalancerReason":"loadbalancerreason","Labels":"labels","GeneratedName":"generatedname"}],"PodSubnet":"podsubnet","ServiceSubnet":"servicesubnet","DnsDomain":"dnsdomain","ApiServerName":"apiservername","VirtualIp":"virtualip","ExtraSans":["extrasans"],"PodInterface":"podinterface","PodMtu":7,"LoadBalancer":"Nftables","KubeProxyMode":"Ipvs","CertificateYears":7,"EtcdQuotaGiB":7,"AllowsCgroupV1":true,"KubeadmConfiguration":"kubeadmconfiguration","Patches":[{"Target":"target","Text":"text","Type":"Merge","Nodes":["nodes"]}],"WithoutKubeProxy":true,"WithoutCoreDns":true,"Files":[{"Path":"path","Content":{"Id":"00000000-0000-4000-8000-000000000001"}}],"AuditLog":{"Policy":"policy","MaxAgeDays":7,"MaxBackups":7,"MaxSizeMiB":7},"EncryptsSecrets":true,"Registries":[{"Host":"host","Mirrors":["mirrors"],"Ca":"ca","User":"user","Password":{"Id":"00000000-0000-4000-8000-000000000001"}}]}', 'Ready', 1777896000123456, 1777896000123456, 7, '00000000-0000-4000-8000-000000000001');

INSERT INTO "Hosts" ("Id", "Address", "BastionId", "CredentialId", "Facts", "FactsAt", "Labels", "LastError", "Name", "Port", "SeenKey", "TrustedKey", "User", "Version", "AnsweredAt") VALUES
  ('00000000-0000-4000-8000-000000000001', 'address', '00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', '{"HostName":"hostname","GeneratedName":"generatedname","OperatingSystem":"operatingsystem","Kernel":"kernel","Architecture":"architecture","Cpus":7,"MemoryMiB":7,"FreeMiB":{"key":7},"SizeMiB":{"key":7},"FreeInodes":{"key":7},"MachineId":"00000000-0000-4000-8000-000000000001","BootId":"00000000-0000-4000-8000-000000000001","CgroupVersion":7,"SystemdVersion":7,"Addresses":["addresses"],"Mtu":{"key":7},"DefaultInterface":"defaultinterface","ClockOffsetSeconds":0.5,"Swap":["swap"],"Commands":["commands"],"Runtimes":[{"Program":"program","Version":"version","State":"state"}],"ListeningPorts":[7],"Leftovers":["leftovers"],"ImmutablePaths":["immutablepaths"],"ReadOnlyMounts":["readonlymounts"],"DanglingLinks":["danglinglinks"],"MissingModules":["missingmodules"],"HasIpvs":true,"HasNftables":true,"CloudInitManagesHosts":true,"Guards":["guards"],"OldSshAlgorithms":["oldsshalgorithms"],"ForbidsForwarding":true,"Fixes":["fixes"],"Owner":"owner"}', 1777896000123456, 'labels', 'lasterror', 'name', 7, '{"Algorithm":"algorithm","Fingerprint":"fingerprint"}', '{"Algorithm":"algorithm","Fingerprint":"fingerprint"}', 'user', 7, 1777896000123456);

INSERT INTO "CredentialSecrets" ("CredentialId", "Protected") VALUES
  ('00000000-0000-4000-8000-000000000001', @bytes);

INSERT INTO "RepeatedRequests" ("UserId", "Key", "RequestHash", "At", "Status", "ContentType", "Location", "Body") VALUES
  ('00000000-0000-4000-8000-000000000001', 'key', 'requesthash', 1777896000123456, 7, 'contenttype', 'location', @bytes);

INSERT INTO "AspNetRoleClaims" ("Id", "RoleId", "ClaimType", "ClaimValue") VALUES
  (7, '00000000-0000-4000-8000-000000000001', 'claimtype', 'claimvalue');

INSERT INTO "AspNetUserClaims" ("Id", "UserId", "ClaimType", "ClaimValue") VALUES
  (7, '00000000-0000-4000-8000-000000000001', 'claimtype', 'claimvalue');

INSERT INTO "AspNetUserLogins" ("LoginProvider", "ProviderKey", "ProviderDisplayName", "UserId") VALUES
  ('loginprovider', 'providerkey', 'providerdisplayname', '00000000-0000-4000-8000-000000000001');

INSERT INTO "AspNetUserRoles" ("UserId", "RoleId") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001');

INSERT INTO "AspNetUserTokens" ("UserId", "LoginProvider", "Name", "Value") VALUES
  ('00000000-0000-4000-8000-000000000001', 'loginprovider', 'name', 'value');

INSERT INTO "Deployments" ("Id", "ClusterId", "ClusterName", "CreatedAt", "CreatedBy", "EndedAt", "Kind", "Reason", "StartedAt", "Status") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', 'clustername', 1777896000123456, 'createdby', 1777896000123456, 'AddNodes', '{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"}', 1777896000123456, 'Running');

INSERT INTO "HealthPeriods" ("Id", "ClusterId", "Level", "Findings", "From", "ConfirmedAt", "IsLatest", "Writer") VALUES
  (7, '00000000-0000-4000-8000-000000000001', 'Healthy', '[{"Key":"key","Level":"Healthy","Text":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"Remedy":"Remove","HostId":"00000000-0000-4000-8000-000000000001","IsHostLost":true,"DeploymentId":"00000000-0000-4000-8000-000000000001"}]', 1777896000123456, 1777896000123456, TRUE, '00000000-0000-4000-8000-000000000001');

INSERT INTO "Alarms" ("ClusterId", "State", "MutedUntil") VALUES
  ('00000000-0000-4000-8000-000000000001', '{"Reported":"Healthy","Level":"Healthy","LevelSince":"2026-05-04T12:00:00.123456+00:00","OutageEndedAt":"2026-05-04T12:00:00.123456+00:00","IncidentSince":"2026-05-04T12:00:00.123456+00:00","Causes":[{"Key":"key","Since":"2026-05-04T12:00:00.123456+00:00","EndedAt":"2026-05-04T12:00:00.123456+00:00","IsReported":true,"Reports":7}],"Messages":["2026-05-04T12:00:00.123456+00:00"],"CertificatesReportedAt":"2026-05-04T12:00:00.123456+00:00"}', 1777896000123456);

INSERT INTO "Applies" ("Id", "ClusterId", "Apply", "Version", "Request") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', '{"Id":"00000000-0000-4000-8000-000000000001","ClusterId":"00000000-0000-4000-8000-000000000001","ClusterName":"clustername","By":{"Id":"00000000-0000-4000-8000-000000000001","Name":"name","Role":"Operator","From":"from","Token":"token","TokenManagesAccounts":true},"Changes":[{"Key":"key","Title":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"Difference":"difference","DeploymentId":"00000000-0000-4000-8000-000000000001"}],"CreatedAt":"2026-05-04T12:00:00.123456+00:00","Status":"AwaitingApproval","Done":7,"Reason":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"RefusedSince":"2026-05-04T12:00:00.123456+00:00","Version":7}', 7, @bytes);

INSERT INTO "ClusterHosts" ("HostId", "ClusterId") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001');

INSERT INTO "ClusterLeases" ("ClusterId", "DeploymentId", "Owner", "Token", "ExpiresAt") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', 'owner', 7, 1777896000123456);

INSERT INTO "ClusterSecrets" ("ClusterId", "Kubeconfig") VALUES
  ('00000000-0000-4000-8000-000000000001', @bytes);

INSERT INTO "SettingSecrets" ("ClusterId", "Id", "Content") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', @bytes);

INSERT INTO "Attempts" ("Id", "DeploymentId", "Stage", "HostId", "Number", "Status", "StartedAt", "EndedAt", "Activity", "Failure") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', 'stage', '00000000-0000-4000-8000-000000000001', 7, 'Running', 1777896000123456, 1777896000123456, '{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"}', '{"Kind":"Network","Message":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"Code":"code","Command":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"ExitCode":7,"LastLines":["lastlines"],"Evidence":[{"Title":{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"},"Text":"text"}]}');

INSERT INTO "DeploymentRequests" ("Id", "DeploymentId", "Kind", "HostId", "Stage", "Attempt", "By", "At") VALUES
  (7, '00000000-0000-4000-8000-000000000001', 'Stop', '00000000-0000-4000-8000-000000000001', 'stage', 7, 'by', 1777896000123456);

INSERT INTO "HostRecords" ("HostId", "MachineId", "Record") VALUES
  ('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-8000-000000000001', @bytes);

INSERT INTO "LogLines" ("DeploymentId", "Sequence", "Time", "Stage", "Host", "Stream", "Text", "Chinese", "Message") VALUES
  ('00000000-0000-4000-8000-000000000001', 7, 1777896000123456, 'stage', 'host', 1, 'text', 'chinese', '{"Key":"Backup.DiskPlace","Arguments":[],"Text":"the folder backups in the panel\u0027s data directory"}');

INSERT INTO "Plans" ("DeploymentId", "Json") VALUES
  ('00000000-0000-4000-8000-000000000001', '{"title":{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"},"stages":[{"key":"key","step":"step","title":{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"},"width":7,"hosts":[{"member":{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"},"commands":[{"key":"key","kind":"Change","sentence":{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"},"script":"script","input":{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"},"onControlPlane":true,"timeout":"00:07:00"}]}],"withPrevious":true,"arguments":"arguments","effect":"MakesNode","optional":true,"undoneBy":"undoneby","wave":7,"mostFailed":7,"mayPause":true,"mayRepeat":true}],"spec":{"name":"name","packageId":"00000000-0000-4000-8000-000000000001","version":"v1.34.3","standIn":true,"members":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"notCleaned":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"hasKeptMasters":true,"apiServerPort":7,"runtime":"Docker","cgroupDriver":"Cgroupfs","cniManifest":"cnimanifest","hasOwnNetwork":false,"addOns":[{"name":"name","images":["images"]}],"encryptionKey":{"id":"00000000-0000-4000-8000-000000000001"},"keptEdits":["keptedits"],"controlPlane":[],"workers":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"controlPlaneEndpoint":"apiservername:7","podSubnet":"podsubnet","serviceSubnet":"servicesubnet","dnsDomain":"dnsdomain","apiServerName":"apiservername","virtualIp":"virtualip","extraSans":["extrasans"],"podInterface":"podinterface","podMtu":7,"loadBalancer":"Nftables","kubeProxyMode":"Ipvs","certificateYears":7,"etcdQuotaGiB":7,"allowsCgroupV1":true,"kubeadmConfiguration":"kubeadmconfiguration","patches":[{"target":"target","text":"text","type":"Merge","nodes":["nodes"]}],"withoutKubeProxy":true,"withoutCoreDns":true,"files":[{"path":"path","content":{"id":"00000000-0000-4000-8000-000000000001"}}],"auditLog":{"policy":"policy","maxAgeDays":7,"maxBackups":7,"maxSizeMiB":7},"encryptsSecrets":true,"registries":[{"host":"host","mirrors":["mirrors"],"ca":"ca","user":"user","password":{"id":"00000000-0000-4000-8000-000000000001"}}]},"format":1,"warning":{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"},"difference":"difference","restarts":[{"key":"Backup.DiskPlace","arguments":[],"text":"the folder backups in the panel\u0027s data directory"}],"acceptedWarnings":["acceptedwarnings"],"accepted":["accepted"],"start":{"window":{"days":["Monday"],"from":"00:00:00.0000007","to":"00:00:00.0000007","timeZone":"timezone"},"needsApproval":true},"milestones":[{"stages":7,"spec":{"name":"name","packageId":"00000000-0000-4000-8000-000000000001","version":"v1.34.3","standIn":true,"members":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"notCleaned":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"hasKeptMasters":true,"apiServerPort":7,"runtime":"Docker","cgroupDriver":"Cgroupfs","cniManifest":"cnimanifest","hasOwnNetwork":false,"addOns":[{"name":"name","images":["images"]}],"encryptionKey":{"id":"00000000-0000-4000-8000-000000000001"},"keptEdits":["keptedits"],"controlPlane":[],"workers":[{"hostId":"00000000-0000-4000-8000-000000000001","hostName":"hostname","nodeName":"nodename","address":"address","role":"Worker","loadBalancer":"Nftables","loadBalancerReason":"loadbalancerreason","labels":"labels","generatedName":"generatedname"}],"controlPlaneEndpoint":"apiservername:7","podSubnet":"podsubnet","serviceSubnet":"servicesubnet","dnsDomain":"dnsdomain","apiServerName":"apiservername","virtualIp":"virtualip","extraSans":["extrasans"],"podInterface":"podinterface","podMtu":7,"loadBalancer":"Nftables","kubeProxyMode":"Ipvs","certificateYears":7,"etcdQuotaGiB":7,"allowsCgroupV1":true,"kubeadmConfiguration":"kubeadmconfiguration","patches":[{"target":"target","text":"text","type":"Merge","nodes":["nodes"]}],"withoutKubeProxy":true,"withoutCoreDns":true,"files":[{"path":"path","content":{"id":"00000000-0000-4000-8000-000000000001"}}],"auditLog":{"policy":"policy","maxAgeDays":7,"maxBackups":7,"maxSizeMiB":7},"encryptsSecrets":true,"registries":[{"host":"host","mirrors":["mirrors"],"ca":"ca","user":"user","password":{"id":"00000000-0000-4000-8000-000000000001"}}]}}]}');

INSERT INTO "StreamOffsets" ("DeploymentId", "Unit", "Output", "Error") VALUES
  ('00000000-0000-4000-8000-000000000001', 'unit', 7, 7);

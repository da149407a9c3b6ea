using System.Formats.Tar;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Pki;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>For any output of a host, its parser returns a result within limits or throws the one exception that names the host.</summary>
public sealed class HostAnswerFuzzTests
{
    private static readonly ClusterSpec Spec = Samples.Spec();

    // As the check of a master prints it.
    private const string Master = """
        unit containerd.service active enabled
        unit kubelet.service active enabled
        unit clusterpanel-hosts.path inactive disabled
        stopped for a removal
        hosts 10.0.0.11 h1
        hosts 10.0.0.11 apiserver.cluster.local
        """;

    // A CA certificate, as in the files of /etc/kubernetes/pki.
    private const string Certificate = """
        -----BEGIN CERTIFICATE-----
        MIIB3jCCAYOgAwIBAgIUB3poGz5RV00wi14vLxjnpnftggUwCgYIKoZIzj0EAwIw
        LjEXMBUGA1UECgwOc3lzdGVtOm1hc3RlcnMxEzARBgNVBAMMCmt1YmVybmV0ZXMw
        IBcNMjYxMjE4MDM0MDM5WhgPMjEyNTExMjQwMzQwMzlaMC4xFzAVBgNVBAoMDnN5
        c3RlbTptYXN0ZXJzMRMwEQYDVQQDDAprdWJlcm5ldGVzMFkwEwYHKoZIzj0CAQYI
        KoZIzj0DAQcDQgAEZPpbiRCVc3VjP2jPYupgWIQxGCCxovb/FVa3w6vF03+4ZaAI
        nhL3UlmEwCFCMJE4dB9xWw7YQ7QjMIW11Qu3FqN9MHswHQYDVR0OBBYEFKTNwlBo
        P4mmeTbGdFmemGE+Kb2jMB8GA1UdIwQYMBaAFKTNwlBoP4mmeTbGdFmemGE+Kb2j
        MA8GA1UdEwEB/wQFMAMBAf8wKAYDVR0RBCEwH4IXYXBpc2VydmVyLmNsdXN0ZXIu
        bG9jYWyHBApnYQIwCgYIKoZIzj0EAwIDSQAwRgIhAOIrTcIZOzwMyfnSNEglO4ls
        N+n1cAFvqVtUiVRUanmQAiEAt7r6HqhOyW4g8GizrJ5ssA708+D3LoIbCAM5fj6/
        d+E=
        -----END CERTIFICATE-----
        """;

    [Fact]
    public void Facts_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check([HostFactsScriptTests.Sample], answer =>
            HostFactsScript.Parse("h1", FakeSessions.Ok(answer + "\nend ok\n"), Samples.Now)
        );

    [Fact]
    public void EncryptingManifest_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check([Changes.EncryptionGuardTests.Manifest("/srv/keys/a.yaml")], answer => new
        {
            Path = EncryptionSettings.PathIn(EncryptionManifest.Parse("h1", answer)),
        });

    [Fact]
    public void RejoiningHost_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["ours containerd\ncontainerd without CRI\ndata unused\n"], answer =>
            HostAnswer.Read("h1", "it", answer, Core.Changes.RejoiningHost.Parse)
        );

    [Fact]
    public void ReturnedHost_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check([$"owner {Samples.PanelId} {Samples.ClusterId}\napi-server runs\nunit floating-ip\naddress 10.0.0.11\n"], answer =>
            ReturnedHost.Parse(Samples.Cluster(), Samples.Spec().Members[0], FakeSessions.Ok(answer))
        );

    [Fact]
    public void PartTests_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(
            [
                "part images h1 missing pause:3\npart add-ons h1 short a Deployment b\npart floating-ip h2 address 10.0.0.9 6443\npolicy a/b\n",
            ],
            answer => HostsHealthScript.ParseNode(Samples.Spec(), Samples.Spec().Members[0], answer)
        );

    [Fact]
    public void FloatingIpUse_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["machine x86_64\ninterface eth0\nours yes\nsubnet 10.0.0.0/24\nused 02:00:00:00:00:09 10.0.0.15\n"], answer =>
            FloatingIpUse.Parse("h1", FakeSessions.Ok(answer)).Responder?.NameAmong([])
        );

    [Fact]
    public void NodeSince_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["owner a b\nkubelet v1.34.3\nage 86400\n"], answer =>
            HostAnswer.Read("h1", "it", answer, Core.Changes.NodeSince.Parse)
        );

    [Fact]
    public void KeptFiles_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["aside 4 /a b\nstays 20000 /c\nedited 4 /d\nruntime 0 /var/lib/docker\n"], answer =>
            HostAnswer.Read("h1", "it", answer, output => Core.Steps.KeptFiles.Describe("h1", output)?.English ?? "")
        );

    [Fact]
    public void LoadBalancerUse_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["managers clusterpanel\nrange 10.0.0.200-10.0.0.220\nservice shop/db 10.0.0.200 fd00::1\n"], answer =>
            HostAnswer.Read("h1", "it", answer, Core.Changes.LoadBalancerUse.Parse).Pool
        );

    [Fact]
    public void VolumeUsage_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["0 4096\n1 \n"], answer =>
            HostAnswer.Read("h1", "it", answer, output => Core.Monitoring.VolumeUsage.Parse([new("a", null, "h1", "/a")], output))
        );

    [Fact]
    public void DockerNode_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["mirror https://m.example/\ninsecure r:5000\nca r:443 YQ==\nsetting proxy\nimages 9\nmounts a b c\n"], answer =>
            HostAnswer.Read("h1", "it", answer, Core.Changes.DockerNode.Parse).Registries
        );

    [Fact]
    public void BackupObjects_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["pods 12\nwidgets.example.org 3\n"], answer =>
            HostAnswer.Read("h1", "it", answer, Core.Steps.VerifyBackup.ParseObjects)
        );

    [Fact]
    public void Network_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(
            [
                "line 10.9.9.9 h1\nsources files dns\nresolver /etc/resolv.conf\nnameserver 10.0.0.2\nroute 10.96.0.0/24 eth0\npath-mtu 1400\n",
            ],
            answer => NetworkScript.Parse("h1", FakeSessions.Ok(answer + "\nend ok\n"))
        );

    [Fact]
    public void NodeState_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check([Monitoring.HostsHealthTests.RightWorker, Master, "joined not\n"], answer => new
        {
            Worker = HostsHealthScript.ParseNode(Spec, Spec.Members[3], answer),
            Master = HostsHealthScript.ParseNode(Spec, Spec.Members[0], answer),
        });

    [Fact]
    public void EtcdStatus_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(
            [$"data 1\nown {EtcdOwn}\nlogged 1000\n{Steps.Etcdctl.Members("h1", "h2!", "h3?")}\n{Monitoring.HostsHealthTests.Status}"],
            answer => new
            {
                All = HostAnswer.Read("h1", "The etcd status", answer, EtcdHealthScript.Parse),
                Own = EtcdHealthScript.ReadData(Spec.Members[0], answer, 900),
            }
        );

    [Fact]
    public void EtcdMembers_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check([Steps.Etcdctl.Members("h1", "h2!", "h3?")], answer =>
            HostAnswer.Read("h1", "The etcd member list", answer, EtcdMemberList.Parse)
        );

    [Fact]
    public void EtcdDisk_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["sync 0.00123456\nsync 5.1e-05\nend ok\n"], answer => EtcdDiskScript.Parse("h1", FakeSessions.Ok(answer)));

    [Fact]
    public void Certificates_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check([$"file /etc/kubernetes/pki/ca.crt\n{Certificate}\nfile /etc/kubernetes/admin.conf\n"], answer =>
            Judged(CertificateScript.Parse(Spec.Members[0], FakeSessions.Ok(answer)))
        );

    [Fact]
    public void RestartState_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["needed: /run/reboot-required exists"], answer =>
            HostAnswer.Read("h1", "The state of its restart", answer, RestartHost.Parse)
        );

    [Fact]
    public void ServedCertificate_AnyAnswer_IsReadOrRefused() => Mutations.Check([Certificate], answer =>
        {
            using var certificate = ServedCertificate.Parse("h1", FakeSessions.Ok(answer));
            return certificate?.ExportCertificatePem();
        });

    // Changed inside, and encoded again.
    [Fact]
    public void Certificate_AnyContent_IsReadOrRefused() =>
        Mutations.Check([Convert.FromBase64String(string.Concat(Certificate.Split('\n')[1..^1]))], der =>
            Judged(
                CertificateScript.Parse(
                    Spec.Members[0],
                    FakeSessions.Ok(
                        "file /etc/kubernetes/pki/ca.crt\n-----BEGIN CERTIFICATE-----\n"
                            + $"{Convert.ToBase64String(der)}\n-----END CERTIFICATE-----\n"
                    )
                )
            )
        );

    [Fact]
    public void CaOfAMaster_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check([Certificate], answer => HostAnswer.Read("h1", "The CA certificate", answer, JoinMaterial.CaHash));

    [Fact]
    public void FilesOfAMaster_AnyArchive_AreReadOrRefused()
    {
        var files = new FileArchive
        {
            ["ca.crt"] = Certificate,
            ["ca.key"] = "no key",
            ["etcd/ca.crt"] = Certificate,
        };
        Mutations.Check([files.ToTar()], tar =>
            HostAnswer.Read("h1", "/etc/kubernetes/pki", () => CertificateProfile.Of(FileArchive.Read(tar).Pair("ca").Certificate))
        );
    }

    [Fact]
    public void AdminKubeconfig_AnyAnswer_IsReadOrRefused()
    {
        Mutations.Check([TestCluster.One.Kubeconfig()], answer =>
        {
            try
            {
                return AdminKubeconfig.Read(answer).Text("10.0.0.11", 6443);
            }
            catch (FormatException e)
            {
                throw new HostAnswerException("h1", "admin.conf", e.Message);
            }
        });
    }

    [Fact]
    public void NamesOfTheApiServer_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(["apiserver.cluster.local\n10.103.97.2\n*.example.org\n2001:db8::5\n"], answer =>
            MasterFiles.ReadSans(Spec.Members[0], answer)
        );

    // Changed inside, and compressed again.
    [Fact]
    public void RecordOfAHost_AnyArchive_IsReadOrRefused()
    {
        var record = Steps.MachineSnapshot.Pack(
            new GnuTarEntry(TarEntryType.Directory, "before/files/var/lib/kubelet") { ModificationTime = Samples.Now },
            new GnuTarEntry(TarEntryType.SymbolicLink, "before/files/var/lib/kubelet/current.pem")
            {
                LinkName = "kubelet.pem",
                ModificationTime = Samples.Now,
            },
            new GnuTarEntry(TarEntryType.RegularFile, "before/kept")
            {
                DataStream = new MemoryStream("/var/lib/kubelet/current.pem\n"u8.ToArray()),
                ModificationTime = Samples.Now,
            }
        );
        Mutations.Check([HostArchive.Unpack(record)], tar =>
        {
            try
            {
                return SnapshotArchive.Read(Steps.MachineSnapshot.Zip(tar)).Pack();
            }
            catch (InvalidDataException e)
            {
                throw new HostAnswerException("h1", "The record", e.Message);
            }
        });
    }

    [Fact]
    public void AddressesOfAName_AnyAnswerOfClusterDns_AreReadOrRefused()
    {
        byte[] question = [1, (byte)'a', 0, 0, 1, 0, 1];
        Mutations.Check([Networking.FakeDns.Message(question, "10.96.0.1", "10.0.0.7")], answer =>
        {
            try
            {
                return ClusterDns.Read(answer);
            }
            catch (IOException e)
            {
                throw new HostAnswerException("h1", "The DNS response", e.Message);
            }
        });
    }

    [Fact]
    public void VersionsOfNodes_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(["h1 v1.20.2 True\nh4 v1.20.2 Unknown\nh5\n"], answer => NodeVersions.Parse("h1", FakeSessions.Ok(answer)));

    [Fact]
    public void PodNetwork_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["image calico/cni:v3.8.2\nimage calico/node:v3.8.2\ntoken copied\n"], answer =>
            HostAnswer.Read("h1", "The pod network", answer, RunningPodNetwork.Parse).MissingIn(Samples.Input())
        );

    [Fact]
    public void StaticPods_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(
            ["etcd k8s.gcr.io/etcd:3.4.13-0 none false\nkube-apiserver k8s.gcr.io/a:v1.20.2 k8s.gcr.io/a:v1.20.2 true\n"],
            answer => ControlPlanePods.Parse("h1", FakeSessions.Ok(answer))
        );

    [Fact]
    public void PodsBeforeAnUpgrade_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(
            [
                "alone default/shell\nempty-dir default/cache|\nbatch/v1beta1 CronJob default/report\nplugin file\nheld a/b c\n",
                "evict a/b|a/c|map[d:e]|the pod's disruption budget\nselects a/f|1|1|1|map[matchLabels:map[d:e]]\n",
                "pod a/b|1|overdue|c d|map[d:e]\ncreate_again a/b|a/c||denied\n",
            ],
            answer => new
            {
                Pods = HostAnswer.Read("h1", "The list of pods", answer, output => PodChecks.CheckPods(Spec, output)),
                Drained = HostAnswer.Read("h1", "The list of pods", answer, DrainedPod.Parse),
                Plugins = HostAnswer.Read("h1", "The list of objects", answer, PodChecks.CheckCorefile),
                Objects = HostAnswer.Read("h1", "The list of objects", answer, output => PodChecks.CheckObjects(Spec.Version, output)),
            }
        );

    [Fact]
    public void ConfigurationBeforeAnUpgrade_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(
            [
                "apiVersion: kubeadm.k8s.io/v1beta2\netcd:\n  local:\n    extraArgs:\n      experimental-a: \"1\"\n"
                    + "kind: ClusterConfiguration\n\n---\nfeatureGates:\n  RuntimeClass: true\nkind: KubeletConfiguration\n\n---\n",
            ],
            answer => HostAnswer.Read("h1", "The configuration", answer, output => ConfigurationChecks.Of(new(1, 37, 0), output))
        );

    [Fact]
    public void FilesOfANode_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check([Edits.EditedHosts.Files(Edits.EditedHosts.Server("--a=1"))], answer =>
            Core.Edits.NodeFiles.Parse(Samples.Spec().Members[0], FakeSessions.Ok(answer))?.KubeletMaps
        );

    [Fact]
    public void SettingsAndImages_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(
            ["needs a.example/etcd:1\nhas a.example/etcd:2\n", "/etc/default/kubelet v\n/etc/default/kubelet feature-gates=A=true\n"],
            answer =>
                HostAnswer.Read("h1", "The list", answer, output => new
                {
                    Images = Programs.NeededImages.Parse(output, Samples.Package().Manifest),
                    Flags = Programs.Questions.AboutKubeletFiles(Spec.Version, output).Select(q => new { q.Source, q.Flags }).ToList(),
                })
        );

    [Fact]
    public void KubeletFlagsBeforeAnUpgrade_AnyAnswer_AreReadOrRefused() =>
        Mutations.Check(
            [
                "runtime ours\nflag /etc/default/kubelet --container-runtime=remote\n"
                    + "flag /etc/sysconfig/kubelet --feature-gates=RuntimeClass=true,KubeletTracing=true\n",
            ],
            answer =>
                HostAnswer.Read("h1", "The list of flags", answer, output =>
                    HostChecks.CheckFlags(new(1, 37, 0), HostAnswer.Lines(output)["flag"])
                )
        );

    [Fact]
    public void DiskBeforeAnUpgrade_AnyAnswer_IsReadOrRefused()
    {
        var input = Samples.Input();
        var facts = HostFactsScript.Parse("h1", FakeSessions.Ok(Upgrades.HostChecksTests.Facts), Samples.Now);
        Mutations.Check(["package unpacked\nimages imported\netcd 512000\ncopies 1024\nthreshold 90\n"], answer =>
            HostAnswer.Read("h1", "The used disk", answer, output => DiskSpaceCheck.Of(input, facts, HostAnswer.Lines(output)))
        );
    }

    [Fact]
    public void PinnedImages_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["k8s.gcr.io/pause:3.2\nnginx a/b:1"], answer => HostAnswer.Read("h1", "The list", answer, UnpinOldImages.Parse));

    [Fact]
    public void VersionOfANode_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["v1.20.2 True\n"], answer => HostAnswer.Read("h1", "The version", answer, UpgradeNode.ReadVersion).ToString());

    [Fact]
    public void DetachedOutput_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["running 9 4 -\none\ntwo\nxerr\n"u8.ToArray(), "ended 0 0 137\n"u8.ToArray()], answer =>
        {
            var follower = new UnitFollower(new BackgroundUnit("unit"), new StreamOffsets("unit", 0, 0));
            return new
            {
                Lines = HostAnswer.Read("h1", "The output", () => follower.Take(answer)),
                follower.State,
                follower.ExitCode,
                follower.Offsets,
            };
        });

    [Fact]
    public void EndOfDetachedOutput_AnyAnswer_IsReadOrRefused() =>
        Mutations.Check(["8 90 4 0\nt\nlast\nxerr\n"u8.ToArray()], answer =>
            HostAnswer.Read("h1", "The output", () => UnitFollower.ReadEnds(answer)) is var (lines, missing) ? new { lines, missing } : null
        );

    [Fact]
    public void Evidence_AnyAnswer_IsTruncated() =>
        Mutations.Check(
            ["clusterpanel-evidence journal of kubelet\nFailed to start.\nclusterpanel-evidence memory and disks\nMemTotal: 1 kB\n"],
            EvidenceScript.Read
        );

    private const string EtcdOwn =
        """[{"Endpoint":"https://127.0.0.1:2379","Status":{"header":{"member_id":171},"version":"3.4.13","raftIndex":1000}}]""";

    // What pages read from every certificate.
    private static List<string> Judged(IReadOnlyList<NodeCertificate> found) =>
        [.. found.Select(c => $"{c} {string.Join(' ', c.Names)} {c.EndsSoon(Samples.Now, 30)} {c.IsShort(99, c.Ends)} {c.RenewedAs}")];
}

using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>A host sends its own record, and the panel unpacks it as root. It must have an end, and must not write elsewhere.</summary>
public sealed partial class SnapshotArchiveTests
{
    [Fact]
    public void Read_FilesOnTheLists_AreReturnedCompletely()
    {
        (string, string)[] files =
        [
            ("before/copied", "/etc/kubernetes/a b\n"),
            ("before/done", ""),
            ("before/files/etc/kubernetes/a b", "text"),
            ("before/kept", "/etc/kubernetes/a b\n/usr/bin/kubeadm\n"),
            ("before/made", "/etc/cni\n/etc/pki\n"),
            ("before/modes", "755 root:root /var/lib/kubelet\n"),
            ("before/sysctl", "kernel.panic = 0\n"),
            ("before/trees", "/etc/kubernetes\n"),
            ("installed/containerd", ""),
        ];

        Assert.Equal(files.ToDictionary(), MachineSnapshot.Read(SnapshotArchive.Read(MachineSnapshot.With(files)).Pack()));
    }

    [Theory]
    [InlineData("before/files/etc/shadow", "x")]
    [InlineData("before/files/etc/kubernetes/../shadow", "x")]
    [InlineData("before/../../../etc/shadow", "x")]
    [InlineData("/etc/shadow", "x")]
    [InlineData("etc/shadow", "x")]
    [InlineData("before/kept", "/etc/shadow\n")]
    [InlineData("before/copied", "/etc/kubernetes/../shadow\n")]
    [InlineData("before/made", "/srv\n")]
    [InlineData("before/modes", "777 root:root /etc\n")]
    [InlineData("before/sysctl", "kernel.core_pattern = |/bin/canary\n")]
    [InlineData("before/units", "canary.service\n")]
    [InlineData("before/masked-swap", "ssh.service\n")]
    public void Read_FileOnNoList_IsSkipped(string name, string text) =>
        Assert.All(MachineSnapshot.Read(SnapshotArchive.Read(MachineSnapshot.With(("before/done", ""), (name, text))).Pack()), f =>
            Assert.Equal("", f.Value)
        );

    [Theory]
    [InlineData("before/files/var/lib/kubelet/pki/current.pem", "kubelet-1.pem", true)]
    [InlineData("before/files/etc/systemd/system/kubelet.service", "/dev/null", true)]
    [InlineData("before/files/etc/kubernetes/pki", "/etc", false)]
    [InlineData("before/files/etc/kubernetes/pki", "../../root", false)]
    [InlineData("before/files", "/etc", false)]
    [InlineData("before", "/etc", false)]
    public void Read_Link_LeadsNowhereElse(string name, string target, bool stays)
    {
        var record = MachineSnapshot.Pack(
            new GnuTarEntry(TarEntryType.SymbolicLink, name) { LinkName = target },
            new GnuTarEntry(TarEntryType.HardLink, "before/files/etc/kubernetes/hard") { LinkName = "/etc/shadow" },
            new GnuTarEntry(TarEntryType.RegularFile, "before/done")
        );

        Assert.Equal(stays ? ["before/done", name] : ["before/done"], MachineSnapshot.Read(SnapshotArchive.Read(record).Pack()).Keys);
    }

    [Fact]
    public void Read_LinkWithoutATarget_IsSkipped()
    {
        var record = Archive(Header("before/files/etc/kubernetes/pki", '2'), Header("before/done", '0'));

        Assert.Equal(["before/done"], MachineSnapshot.Read(SnapshotArchive.Read(record).Pack()).Keys);
    }

    [Fact]
    public void Read_NamesThatDoNotFitInALine_AreSkipped()
    {
        var record = MachineSnapshot.Pack(
            new GnuTarEntry(TarEntryType.RegularFile, "before/files/etc/kubernetes/a\nb"),
            new GnuTarEntry(TarEntryType.SymbolicLink, "before/files/etc/kubernetes/c") { LinkName = "a\nb" },
            new PaxTarEntry(TarEntryType.RegularFile, "before/files/etc/kubernetes/d\0e"),
            new PaxTarEntry(TarEntryType.SymbolicLink, "before/files/etc/kubernetes/f") { LinkName = "d\0e" },
            new GnuTarEntry(TarEntryType.RegularFile, "before/done")
        );

        Assert.Equal(["before/done"], MachineSnapshot.Read(SnapshotArchive.Read(record).Pack()).Keys);
    }

    [Fact]
    public void Read_FileBelowALink_IsSkipped()
    {
        var record = MachineSnapshot.Pack(
            new GnuTarEntry(TarEntryType.SymbolicLink, "before/files/etc/kubernetes/pki") { LinkName = "/etc/cni" },
            new GnuTarEntry(TarEntryType.RegularFile, "before/files/etc/kubernetes/pki/ca.crt") { DataStream = new MemoryStream([1]) }
        );

        Assert.Equal(["before/files/etc/kubernetes/pki"], MachineSnapshot.Read(SnapshotArchive.Read(record).Pack()).Keys);
    }

    [Fact]
    public void Add_LaterRecord_AddsOnlyNewFiles()
    {
        var first = SnapshotArchive.Read(
            MachineSnapshot.With(
                ("before/copied", "/etc/kubernetes/a\n"),
                ("before/files/etc/kubernetes/a", "first"),
                ("before/kept", "/etc/kubernetes/a\n/etc/kubernetes/b\n"),
                ("before/state", "first")
            )
        );

        first.Add(
            SnapshotArchive.Read(
                MachineSnapshot.With(
                    ("before/copied", "/etc/kubernetes/a\n/etc/kubernetes/b\n/etc/crictl.yaml\n"),
                    ("before/files/etc/kubernetes/a", "later"),
                    ("before/files/etc/kubernetes/b", "later"),
                    ("before/files/etc/crictl.yaml", "later"),
                    ("before/kept", "/etc/crictl.yaml\n"),
                    ("before/state", "later"),
                    ("before/images", "later")
                )
            )
        );

        Assert.Equal(
            new Dictionary<string, string>
            {
                ["before/copied"] = "/etc/kubernetes/a\n/etc/crictl.yaml\n",
                ["before/files/etc/crictl.yaml"] = "later",
                ["before/files/etc/kubernetes/a"] = "first",
                ["before/images"] = "later",
                ["before/kept"] = "/etc/kubernetes/a\n/etc/kubernetes/b\n/etc/crictl.yaml\n",
                ["before/state"] = "first",
            },
            MachineSnapshot.Read(first.Pack())
        );
    }

    public static TheoryData<string, byte[]> Bad =>
        new()
        {
            { "unpacks to more than the panel's limit", MachineSnapshot.Bomb },
            { "has an entry that claims a wrong size", Archive(Header("before", 'L', "17777777777")) },
            { "has an entry that claims a wrong size", Archive(Header("before", '5', "00000000010")) },
            // TarReader reads the first size as 0, and therefore reads the second entry.
            {
                "has an entry that claims a wrong size",
                Archive(Header("before/done", '0', "0\0" + "0000002000"), Header("before", 'L', "17777777777"))
            },
            {
                "is not a complete archive",
                MachineSnapshot.Pack(new GnuTarEntry(TarEntryType.Directory, "before/" + RandomNumberGenerator.GetHexString(2 << 20)))
            },
            {
                "has more entries than the panel's limit",
                MachineSnapshot.Pack([.. Enumerable.Range(0, 100_001).Select(i => new V7TarEntry(TarEntryType.Directory, $"before/{i}"))])
            },
        };

    [Theory]
    [MemberData(nameof(Bad), DisableDiscoveryEnumeration = true)]
    public void Read_WithoutEnd_IsRefused(string why, byte[] record) =>
        Assert.Equal(why, Assert.Throws<InvalidDataException>(() => SnapshotArchive.Read(record)).Message);

    [Fact]
    public void Read_InvalidArchive_IsRefused() => Assert.Throws<InvalidDataException>(() => SnapshotArchive.Read("nonsense"u8.ToArray()));

    // Otherwise it would not be restored on a host that has lost its record.
    [Fact]
    public void IsKept_EveryFileThatAStepKeeps_IsOnTheList()
    {
        var kept = Samples
            .Stages()
            .SelectMany(s => s.Hosts)
            .SelectMany(h => h.Commands)
            .SelectMany(c => KeptPattern().Matches(c.Script.Replace("\\\n", "", StringComparison.Ordinal)))
            .SelectMany(m => m.Groups[1].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Distinct()
            .ToList();

        Assert.Contains("/etc/crictl.yaml", kept);
        Assert.All(kept, f => Assert.True(HostSnapshot.IsKept(f), f));
    }

    // TarWriter refuses to write this, but a host can send it.
    private static byte[] Archive(params byte[][] headers) => MachineSnapshot.Zip([.. headers.SelectMany(h => h), .. new byte[1024]]);

    private static byte[] Header(string name, char type, string size = "")
    {
        var header = new byte[512];
        Encoding.ASCII.GetBytes(name).CopyTo(header, 0);
        Encoding.ASCII.GetBytes(size).CopyTo(header, 124);

        header[156] = (byte)type;
        Bombs.SetChecksum(header);
        return header;
    }

    [GeneratedRegex(@"\bkeep (/[^\n;]*)", RegexOptions.CultureInvariant)]
    private static partial Regex KeptPattern();
}

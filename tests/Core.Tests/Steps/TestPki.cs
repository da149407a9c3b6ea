using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The files that the panel creates for the first master. All tests share them, because their 16 keys take seconds.</summary>
internal static class TestPki
{
    private static readonly byte[] Tar = MasterFiles.ForFirst(Samples.Spec(), Samples.Spec().Members[0], Samples.Now, Samples.Keys);
    private static readonly FileArchive Files = FileArchive.Read(Tar);

    /// <summary>What tar prints for all of <c>/etc/kubernetes</c>.</summary>
    public static CommandResult Everything { get; } = new(0, "", "") { RawOutput = Tar };

    /// <summary>The cluster's administrator in its <c>admin.conf</c>.</summary>
    public static AdminKubeconfig Admin { get; } = AdminKubeconfig.Read(Files["admin.conf"]);

    /// <summary>The text of an <c>admin.conf</c> of the same cluster with this group.</summary>
    public static string AdminText(string group) =>
        MasterFiles.Renew(
            RenewableCertificate.All[0],
            Samples.Spec(),
            Samples.Spec().Members[0],
            Files,
            null,
            Samples.Now,
            Samples.Keys,
            group
        )!["admin.conf"];

    /// <summary>What tar prints for all of <c>/etc/kubernetes</c>, if <c>admin.conf</c> has this group.</summary>
    public static CommandResult EverythingWith(string group)
    {
        var files = FileArchive.Read(Tar);
        files["admin.conf"] = AdminText(group);
        return new(0, "", "") { RawOutput = files.ToTar() };
    }

    /// <summary>The text of a file below <c>/etc/kubernetes</c>.</summary>
    public static string Text(string file) => Files[file];

    /// <summary>What tar prints for files of <c>/etc/kubernetes/pki</c>.</summary>
    public static CommandResult Result(params IEnumerable<string> names)
    {
        var archive = new FileArchive();
        foreach (var name in names)
        {
            archive[name] = Files[$"pki/{name}"];
        }

        var tar = archive.ToTar();
        return new CommandResult(0, Encoding.ASCII.GetString(tar), "") { RawOutput = tar };
    }
}

using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>Scripts delete folders with <c>delete</c> of <c>delete-functions.sh</c>, which crosses no mount.</summary>
public sealed partial class RecursiveDeletionTests
{
    // A reason, and below it the files with the commands that it excuses.
    private const string Listed = """
        This is the guarded function.
          delete-functions.sh: rm -rf --one-file-system -- "$deleted"
        The same script has made the folder with mktemp.
          api-request.sh: rm -rf "$d"
          create-join-objects.sh: rm -rf "$work"
          network-functions.sh: rm -rf "$work"
          render-settings.sh: rm -rf "$work"
          try-join-token.sh: rm -rf "$work"
        The folder is the panel's, has a fixed name, and only exists while a step runs.
          VerifyBackup.cs: rm -rf {Work}"
          WriteMasterFiles.cs: rm -rf {Staged}"
          configure-control-plane.sh: rm -rf "$staged"
          forget-detached.sh: rm -rf @DIRECTORY@
          forget-previous-function.sh: rm -rf "${previous:?}.old"; rm -rf "$previous.old"
          receive-snapshot.sh: rm -rf "$work"
          restore-etcd.sh: rm -rf "$work/restored" "$work/log"; rm -rf "$new"; rm -rf "$work" "$new"
          rollback-copies-functions.sh: rm -rf "${rollback_copies%/*}"
          set-nameserver.sh: rm -rf "$kept.new"
          snapshot-functions.sh: rm -rf "$work/data"
          start-detached.sh: rm -rf "$d"
          start-restored.sh: rm -rf @WORK@; rm -rf "$aside"
          take-over-kubelet.sh: rm -rf $found.new; rm -rf $found
          verify-snapshot.sh: rm -rf "$work/data" "$work/etcd.db" "$work/keys" "$work/page"
          write-renewed-files.sh: rm -rf "$new"
        The panel has unpacked a package there, inside its private folder.
          install-binaries.sh: rm -rf ../plugins
          install-containerd.sh: rm -rf "$files"
          install-docker.sh: rm -rf @KUBE@/docker/programs
          unpack-package.sh: rm -rf @FOLDER@.new; rm -rf @FOLDER@
        The folder has a fixed name, and only the panel's own copies of single files.
          KubeadmPatches.cs: rm -rf {folder}
          begin-record.sh: rm -rf "$b"
          mount-data-directory.sh: rm -rf ./before
          restore-containerd-settings.sh: rm -rf "$before"
          restore-nameserver.sh: rm -r "$kept"
          restore-record.sh: rm -rf "$new"; rm -rf /var/lib/clusterpanel/before
        It deletes only sockets and empty folders, at a path without mounts.
          remove-empty-folders.sh: -delete
        The lines are kubeadm's fixed names of single files.
          undo-kubeadm.sh: xargs rm -f
          write-master-files.sh: xargs rm -f
        The lines are single files that are named for an address, in a folder whose name was checked.
          free-pod-addresses.sh: xargs -0 rm -f
        """;

    [Fact]
    public void Scripts_OfTheProduct_DeleteRecursivelyOnlyWhereListed()
    {
        var listed =
            from line in Listed.Split('\n')
            where line[0] == ' '
            let parts = line.Trim().Split(": ")
            from command in parts[1].Split("; ")
            select $"{parts[0]}: {command}";

        var found = (
            from file in Directory.EnumerateFiles(PrivateMachine.Beside("../../../src"), "*", SearchOption.AllDirectories)
            where Path.GetExtension(file) is ".sh" or ".cs"
            from command in File.ReadLines(file).SelectMany(Deletions)
            select $"{Path.GetFileName(file)}: {command}"
        ).ToHashSet();

        found.SymmetricExceptWith(listed);
        Assert.True(found.Count == 0, "Not listed, or listed but gone:\n" + string.Join('\n', found));
    }

    [Theory]
    [InlineData("[ -e x ] || rm -f -R \"$x\"; sync", "rm -f -R \"$x\"")]
    [InlineData("/bin/rm $x --recursive", "rm $x --recursive")]
    [InlineData("find /x -name '*' -delete", "-delete")]
    [InlineData("find /x -exec rm {} +", "-exec rm {} +")]
    [InlineData("ls | xargs -r rm", "xargs -r rm")]
    [InlineData("kubeadm reset -f", "kubeadm reset -f")]
    [InlineData("rm -f /x/needs-restart", null)]
    [InlineData("# rm -rf", null)]
    public void Scripts_WayToDelete_IsFound(string line, string? found) => Assert.Equal(found, Deletions(line).SingleOrDefault());

    private static IEnumerable<string> Deletions(string line) =>
        line.TrimStart() is ['#', ..] or ['/', '/', ..] ? [] : Deletion().Matches(line).Select(m => m.Value.Trim());

    [GeneratedRegex(
        @"(?:(?<=^|[^\w-]|\\n)rm(?: [^ ;&|]+)*? (?:-[a-z]*[rR]|--recursive)"
            + @"| -delete\b|(?:-exec(?:dir)?|xargs(?: -\S+)*) rm\b|kubeadm reset)[^;&|')\\]*"
    )]
    private static partial Regex Deletion();
}

using System.Runtime.CompilerServices;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>Runs scripts that delete, unmount and kill, unchanged and at their real paths, where they cannot harm this machine.</summary>
internal static class PrivateMachine
{
    private static readonly string[] Namespaces = ["--mount", "--net", "--uts", "--ipc", "--pid", "--kill-child"];

    /// <summary>Runs a script of bash, which finds the files in <c>/test</c>, and fails the test if a command of it fails.</summary>
    /// <param name="shell">What the machine has as <c>/bin/sh</c>.</param>
    /// <param name="main">The script.</param>
    /// <param name="files">Further files.</param>
    public static async Task RunAsync(string shell, string main, IEnumerable<(string Name, string Text)> files)
    {
        Tool.Require(shell);
        Tool.Require("unshare");
        Assert.SkipUnless((await Tool.RunAsync("unshare", [.. Namespaces, "true"])).ExitCode == 0, "needs root, for a mount namespace");
        using var folder = new TempFolder();
        foreach (var (name, text) in files.Append(("main", $"trap 'echo \"FAILED: $BASH_COMMAND\" >&2' ERR\n{main}")))
        {
            folder.Write(name, text);
        }

        var result = await Tool.RunAsync("unshare", [.. Namespaces, "bash", Beside("private-machine.sh"), folder.Path, shell]);

        Assert.SkipWhen(result.ExitCode == 99, result.Error);
        Assert.True(result.ExitCode == 0, result.Error + result.Output);
    }

    /// <summary>The path of a file beside the caller's source.</summary>
    public static string Beside(string name, [CallerFilePath] string source = "") => Path.Combine(Path.GetDirectoryName(source)!, name);
}

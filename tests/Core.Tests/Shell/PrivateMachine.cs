using System.Runtime.CompilerServices;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>Runs scripts that delete, unmount and kill, unchanged and at their real paths, where they cannot harm this machine.</summary>
public abstract class PrivateMachine : IDisposable
{
    private static readonly string[] Namespaces = ["--mount", "--net", "--uts", "--ipc", "--pid", "--kill-child"];

    private readonly TempFolder _folder = new();

    protected PrivateMachine(IEnumerable<(string Name, string Text)> files)
    {
        foreach (var (name, text) in files)
        {
            _folder.Write(name, text);
        }
    }

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Runs a script of bash on a new machine with the files in <c>/test</c>, and fails the test if a command fails.</summary>
    /// <param name="shell">What the machine has as <c>/bin/sh</c>.</param>
    /// <param name="main">The script.</param>
    public async Task RunAsync(string shell, string main)
    {
        Tool.Require(shell);
        Tool.Require("unshare");
        Assert.SkipUnless((await Tool.RunAsync("unshare", [.. Namespaces, "true"])).ExitCode == 0, "needs root, for a mount namespace");
        _folder.Write("main", $"trap 'echo \"FAILED: $BASH_COMMAND\" >&2' ERR\n{main}");

        var result = await Tool.RunAsync("unshare", [.. Namespaces, "bash", Beside("private-machine.sh"), _folder.Path, shell]);

        Assert.SkipWhen(result.ExitCode == 99, result.Error);
        Assert.True(result.ExitCode == 0, result.Error + result.Output);
    }

    /// <summary>The path of a file beside the caller's source.</summary>
    public static string Beside(string name, [CallerFilePath] string source = "") => Path.Combine(Path.GetDirectoryName(source)!, name);
}

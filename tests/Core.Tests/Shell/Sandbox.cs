using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>
/// Runs the product's scripts on this machine. A folder replaces the host's directories, and small programs of the test precede the real
/// ones in PATH.
/// </summary>
internal sealed partial class Sandbox : IDisposable
{
    public TempFolder Folder { get; } = new();

    public Sandbox()
    {
        Directory.CreateDirectory(Folder["bin"]);
        Directory.CreateDirectory(Folder["etc"]);
        Folder.Write("proc/mounts", "");
        Folder.Write("proc/swaps", "Filename\tType\tSize\tUsed\tPriority\n");
        Folder.Write("proc/sys/kernel/random/boot_id", File.ReadAllText("/proc/sys/kernel/random/boot_id"));
        File.CreateSymbolicLink(Folder["proc/uptime"], "/proc/uptime");
    }

    /// <summary>The recorded programs that scripts have started, in their order.</summary>
    public string[] Started => Folder.Read("started").Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Records each start of some programs of this machine.</summary>
    public void Record(params string[] programs)
    {
        foreach (var name in programs)
        {
            Folder.Program(name, $"echo {name} >> {Folder["started"]}\nexec env PATH=/usr/sbin:/usr/bin:/sbin:/bin {name} \"$@\"\n");
        }
    }

    /// <summary>The script with the host's directories replaced.</summary>
    public string Localize(string text) =>
        HostDirectory()
            .Replace(text, Folder.Path + "$&")
            .Replace("PATH=/usr/local/sbin", $"PATH={Folder["bin"]}:/usr/local/sbin", StringComparison.Ordinal);

    /// <summary>The reverse of <see cref="Localize"/>, for what a script printed or wrote.</summary>
    public string Globalize(string text) => text.Replace(Folder.Path, "", StringComparison.Ordinal);

    /// <summary>Replaces a folder of the host with a link to a folder of that name elsewhere, with folders in it.</summary>
    public void LinkToAnotherDisk(string folder, params string[] inside)
    {
        var target = Folder["ssd/" + Path.GetFileName(folder)];
        foreach (var name in inside)
        {
            Directory.CreateDirectory(Path.Combine(target, name));
        }

        Directory.CreateDirectory(Path.GetDirectoryName(Folder[folder])!);
        File.CreateSymbolicLink(Folder[folder], target);
    }

    /// <summary>Runs a script with /bin/sh in the folder, after <see cref="Localize"/>.</summary>
    public Task<ToolResult> RunAsync(string text, string input = "")
    {
        var file = Folder.Write(
            $"scripts/{Guid.NewGuid():N}",
            $"PATH={Folder["bin"]}:$PATH\nexport PATH\ncd {Folder.Path}\n" + Localize(text)
        );
        return Tool.RunAsync("/bin/sh", [file], Encoding.UTF8.GetBytes(input));
    }

    /// <summary>Runs a command of the sample plan, a change under the fence.</summary>
    public Task<ToolResult> RunPlannedAsync(string step, string host, string key, string input = "", string version = Samples.OldVersion) =>
        RunAsync(Planned(step, host, key, version), input);

    /// <summary>The script of a command of the sample plan: a change, with the fence.</summary>
    public static string Planned(string step, string host, string key, string version = Samples.OldVersion)
    {
        var stage = Samples.Stages(version).Single(s => s.Step == step);
        var command = stage.Hosts.Single(h => h.Member.HostName == host).Commands.Single(c => c.Key == key);
        return command.Kind == CommandKind.Read ? command.Script : Samples.Fence.Guard(command.Script);
    }

    public void Dispose() => Folder.Dispose();

    // A directory of the host at the start of a path. Not in the middle of a path, in a URL or in the list in PATH.
    [GeneratedRegex(
        @"(?<![\w/.}*])/(?:etc|root|boot|var/lib|var/log/pods|run|proc|sys/class/dmi|usr/bin|usr/local/(?:bin|lib|sbin)|opt/cni|\.docker)/",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex HostDirectory();
}

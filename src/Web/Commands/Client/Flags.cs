using System.CommandLine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Commands;

/// <summary>Creates and reads options, and has those that several commands share.</summary>
internal sealed class Flags
{
    private const int LargestFile = 1 << 20;

    public Option<string> Cluster { get; } = New<string>("--cluster", "NAME", "The cluster; required if the panel has several");

    public Option<bool> Yes { get; } = Switch("--yes", "Confirm the plan and its warnings without asking", "-y");

    public Option<bool> Force { get; } = Switch("--force", "The same as --yes", "-f");

    public Option<bool> DryRun { get; } = Switch("--dry-run", "Show the plan with every command, and start nothing");

    public Option<bool> Detach { get; } = Switch("--detach", "Return once the work has started");

    public Option<string[]> Accept { get; } = New<string[]>("--accept", "RISK", "Accept a risk that the plan names");

    public Option<string[]> PoweredOff { get; } = New<string[]>("--powered-off", "HOST", "Confirm that a leaving host is powered off");

    public Option<int?> DrainMinutes { get; } = New<int?>("--drain-minutes", "N", "The timeout of each drain [default: 5]");

    public Option<int?> WorkersAtOnce { get; } = New<int?>("--workers-at-once", "N", "Workers to upgrade at once [default: 1]");

    public Option<bool> UpdateParts { get; } = Switch("--update-parts", "Also update containerd, runc, the CNI plugins and the add-ons");

    public Option<bool> AllowCgroupV1 { get; } = Switch("--allow-cgroup-v1", "Accept hosts with cgroup v1 from Kubernetes 1.35 on");

    public Option<bool> AllowDowngrade { get; } = Switch("--allow-downgrade", "Let the package's parts also replace newer ones");

    public Option<int> Verbosity { get; } = New<int>("--vlog", "N", "Above 0, print the hosts' output too");

    public Option<string> Version { get; } = New<string>("--version", "VERSION", "Kubernetes: v1.34.3, or 1.34 for any patch");

    public Option<string> Package { get; } = New<string>("--pkg-url", "FILE|URL", "The package [default: a registered or newly built one]");

    /// <summary>The flags of every command that changes a cluster.</summary>
    public Option[] OfChanges => [Yes, DryRun, Detach, Accept, Verbosity];

    /// <summary>The flags that every command of Sealos has.</summary>
    public static Option[] SealosOptions()
    {
        var config = new Option<string>("--config") { Hidden = true };
        config.Validators.Add(r =>
            r.AddError("--config: The panel knows its clusters, so use --cluster NAME. Its Hosts page reads a config.yaml.")
        );
        return [config, new Option<bool>("--info") { Hidden = true }];
    }

    public static Option<T> New<T>(string name, string word, string description, params string[] aliases) =>
        new(name, aliases) { HelpName = word, Description = description };

    public static Option<string> WithDefault(string name, string word, string description, string value)
    {
        var option = New<string>(name, word, description);
        option.DefaultValueFactory = _ => value;
        return option;
    }

    public static Option<FileInfo> Existing(string name, string description) =>
        New<FileInfo>(name, "FILE", description).AcceptExistingOnly();

    public static Option<bool> Switch(string name, string description, params string[] aliases) =>
        new(name, aliases) { Description = description };

    /// <summary>Scripts give --yes to every command, so those that ask nothing ignore it.</summary>
    public static void AcceptYes(Command command)
    {
        command.Subcommands.ToList().ForEach(AcceptYes);
        if (command.Subcommands.Count == 0 && command.Options.All(o => o.Name != "--yes"))
        {
            command.Add(new Option<bool>("--yes", "-y") { Hidden = true });
        }
    }

    /// <summary>As in Sealos, a list is a repeated option, values with commas, or both.</summary>
    public static string[] List(ParseResult line, Option<string[]> option) => List(line.GetValue(option) ?? []);

    public static string[] List(string[] words) =>
        [.. words.SelectMany(word => word.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))];

    public static string ReadText(string what, string path) => PastedText.Decode(Read(what, path));

    /// <param name="what">The option or field that names the file, for errors.</param>
    /// <param name="path">The file, or "-" for standard input.</param>
    public static byte[] Read(string what, string path)
    {
        try
        {
            using var stream = path == "-" ? Console.OpenStandardInput() : File.OpenRead(path);
            var bytes = new byte[LargestFile + 1];
            var length = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return length <= LargestFile ? bytes[..length] : throw new CommandException($"{what}: {path} is larger than 1 MiB.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandException($"{what}: {e.Message}");
        }
    }
}

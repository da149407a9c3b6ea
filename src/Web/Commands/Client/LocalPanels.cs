using System.Diagnostics;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Hosting;

namespace ClusterPanel.Web.Commands;

/// <summary>Finds the panel that runs on this server, or provides a temporary one.</summary>
/// <param name="settings">The settings on the command line.</param>
/// <param name="dataOf">Returns where a panel with some settings has its data.</param>
/// <param name="build">Builds a panel with some settings, for a command that changes something or not, and opens its database.</param>
internal sealed class LocalPanels(
    string[] settings,
    Func<IConfiguration, PanelData> dataOf,
    Func<string[], bool, Task<WebApplication>> build
)
{
    private const string NoPanel = "This user finds no running panel here.";
    private const string Elsewhere = "For a panel on another server, run: clusterpanel login URL";

    private static bool IsInstalled => File.Exists(InstalledSettings.SettingsFile);

    /// <summary>The reason why a command cannot continue without a running panel.</summary>
    public static CommandException Away =>
        new($"{NoPanel} On its server, start it{(IsInstalled ? " (systemctl start clusterpanel)" : "")} and use sudo. {Elsewhere}")
        {
            IsAway = true,
        };

    /// <summary>The token of the panel with this program's settings, or else of the installed one, or null.</summary>
    public TokenFile.Content? FindRunning() =>
        TokenOf(AppContext.BaseDirectory)
        ?? (IsInstalled && Directory.Exists(InstalledSettings.Program) ? TokenOf(InstalledSettings.Program) : null);

    /// <summary>A panel for one command. It has not started yet.</summary>
    /// <param name="creates">True if the command may make a data directory.</param>
    /// <param name="changes">False if the command only reads.</param>
    /// <exception cref="CommandException">Another panel is meant, or there is no data.</exception>
    public TemporaryPanel Temporary(bool creates, bool changes)
    {
        if (IsInstalled || Data(AppContext.BaseDirectory) is not { IsPostgres: false } data)
        {
            throw Away;
        }

        // Files of root would lock the directory's owner out of the database.
        if (Directory.Exists(data.Directory) && !IsOwn(data.Directory))
        {
            throw new CommandException($"{NoPanel} {data.Directory} belongs to another user. Start that panel, or run this as its user.");
        }

        return creates || data.IsUsed
            ? new(data.Directory, address => build([.. settings, .. address], changes)) { IsNew = !data.IsUsed }
            : throw new CommandException(
                $"{NoPanel} There is no data of one in {data.Directory} either. Create a cluster with init or apply, "
                    + $"or use sudo if root has done so. {Elsewhere}"
            );
    }

    // .NET cannot read a file's owner.
    private static bool IsOwn(string directory)
    {
        if (OperatingSystem.IsWindows())
        {
            return true;
        }

        using var test = Process.Start("/bin/sh", ["-c", "test -O \"$0\"", directory]);
        test.WaitForExit();
        return test.ExitCode == 0;
    }

    private TokenFile.Content? TokenOf(string program) => Data(program) is { } data ? TokenFile.Read(data.Directory) : null;

    private PanelData? Data(string program)
    {
        try
        {
            return dataOf(InstalledSettings.Read(program, settings));
        }
        catch (UnauthorizedAccessException)
        {
            return null;
        }
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;

namespace ClusterPanel.Web.Hosting;

/// <summary>
/// The settings file of an installed panel. The package links it next to the program, under a name that
/// the framework reads after appsettings.json.
/// </summary>
internal static class InstalledSettings
{
    public const string SettingsFile = "/etc/clusterpanel/settings.json";

    /// <summary>The directory of an installed panel's program.</summary>
    public const string Program = "/usr/libexec/clusterpanel";

    private const string Link = "appsettings.Production.json";
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>True if this program is the installed one.</summary>
    public static bool AreUsed => File.Exists(Path.Combine(AppContext.BaseDirectory, Link));

    /// <summary>Sets <c>Panel:Listen</c>, which applies from the next start on.</summary>
    /// <param name="address">The new value.</param>
    /// <param name="configuration">All settings, to check the address with.</param>
    /// <param name="directory">The program's directory.</param>
    /// <exception cref="WrongSettingException">The address is invalid, or this panel is not installed.</exception>
    public static void Listen(string address, IConfiguration configuration, string directory)
    {
        var path = Path.Combine(directory, Link);
        if (!File.Exists(path))
        {
            throw new WrongSettingException("This panel is not installed as a service. Start it with --listen ADDRESS.");
        }

        configuration["Panel:Listen"] = address;
        ListenAddresses.Read(configuration);
        var settings = Parse(File.ReadAllText(path));
        if (settings["Panel"] is not JsonObject panel)
        {
            settings["Panel"] = panel = new JsonObject();
        }

        panel["Listen"] = address;

        // Into the same file, which keeps its owner and mode.
        File.WriteAllText(path, settings.ToJsonString(Indented) + "\n");
    }

    /// <summary>The settings that a panel in this directory would have, without starting one.</summary>
    /// <exception cref="UnauthorizedAccessException">The file is not for this user.</exception>
    public static IConfiguration Read(string directory, string[] commandLine) =>
        new ConfigurationBuilder()
            .SetBasePath(directory)
            .AddJsonFile("appsettings.json", optional: true)
            .AddJsonFile(Link, optional: true)
            .AddEnvironmentVariables()
            .AddCommandLine(commandLine)
            .Build();

    private static JsonObject Parse(string text) =>
        JsonNode
            .Parse(
                text,
                new JsonNodeOptions { PropertyNameCaseInsensitive = true },
                new JsonDocumentOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip }
            )!
            .AsObject();
}

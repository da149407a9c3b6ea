using System.Text.RegularExpressions;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Infrastructure.Identity;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Web.Tests.Hosting;

/// <summary>The complete panel, as Program composes it, with its own database.</summary>
public partial class PanelHost : WebApplicationFactory<Program>
{
    public const string User = "maria";
    public const string Password = "correct horse battery";

    /// <summary>The directory of its database.</summary>
    public string DataDirectory => _directory;

    private readonly string _directory = Directory.CreateTempSubdirectory("clusterpanel-web-tests-").FullName;

    /// <summary>Settings in addition to those of every test.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();

    /// <summary>The panel's clock, or null for that of the machine.</summary>
    public TimeProvider? Time { get; init; }

    /// <summary>Receives all log entries, or null.</summary>
    public ILoggerProvider? Log { get; init; }

    /// <summary>Changes the panel's database without the panel.</summary>
    public async Task RunSqlAsync(string sql, CancellationToken cancellationToken)
    {
        await using var connection = new SqliteConnection($"Data Source={Path.Combine(_directory, "clusterpanel.db")}");
        await connection.OpenAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    public HttpClient NewClient() => CreateClient(new() { AllowAutoRedirect = false, BaseAddress = new("http://localhost") });

    /// <summary>A new setup code, or null if there is a user.</summary>
    public Task<string?> SetupCodeAsync(CancellationToken cancellationToken) =>
        Services.GetRequiredService<SetupCode>().EnsureAsync(cancellationToken);

    public async Task EnsureUserAsync(CancellationToken cancellationToken)
    {
        if (await SetupCodeAsync(cancellationToken) is { } code)
        {
            // Whatever a test then requests, the panel contacts no other computer.
            var sources = new PackageSources { Mirrors = [$"files={_directory}", $"images={_directory}"] };
            await Services
                .GetRequiredService<IPackageSourceStore>()
                .SaveAsync(sources, Actor.Panel.Did("test.seed", "the test"), cancellationToken);
            await Services.GetRequiredService<SetupCode>().CreateAdministratorAsync(code, User, Password, null, cancellationToken);
        }
    }

    /// <summary>Fills in a page's only form and sends it, with its anti-forgery token.</summary>
    public static async Task<HttpResponseMessage> PostFormAsync(
        HttpClient client,
        string path,
        CancellationToken cancellationToken,
        params (string Name, string Value)[] fields
    )
    {
        var html = await client.GetStringAsync(path, cancellationToken);
        var hidden = HiddenPattern().Matches(html).Select(m => KeyValuePair.Create(m.Groups[1].Value, m.Groups[2].Value));
        return await client.PostAsync(
            path,
            new FormUrlEncodedContent(hidden.Concat(fields.Select(f => KeyValuePair.Create(f.Name, f.Value)))),
            cancellationToken
        );
    }

    public static Task<HttpResponseMessage> SignInAsync(
        HttpClient client,
        string password,
        CancellationToken cancellationToken,
        string user = User
    ) => PostFormAsync(client, "/login", cancellationToken, ("Input.UserName", user), ("Input.Password", password));

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
        GC.SuppressFinalize(this);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.UseEnvironment("Production").UseSetting("Panel:DataDirectory", _directory).UseSetting("Panel:Listen", "http://localhost:0");
        foreach (var (name, value) in Settings)
        {
            builder.UseSetting(name, value);
        }

        // In a test that lasts a minute, it would log in to the addresses of sample hosts, and store that they fail.
        builder.ConfigureTestServices(s =>
            s.Where(d => !d.IsKeyedService && d.ImplementationType?.Name == "HostWatch").ToList().ForEach(d => s.Remove(d))
        );
        if (Time is { } time)
        {
            builder.ConfigureTestServices(s => s.AddSingleton(time));
        }

        if (Log is { } log)
        {
            builder.ConfigureLogging(l => l.ClearProviders().AddProvider(log));
        }
    }

    [GeneratedRegex("""<input type="hidden" name="([^"]+)" value="([^"]*)" ?/?>""", RegexOptions.CultureInvariant)]
    private static partial Regex HiddenPattern();
}

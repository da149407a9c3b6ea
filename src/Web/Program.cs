using System.Net.Sockets;
using System.Security.Cryptography;
using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure;
using ClusterPanel.Infrastructure.Builds;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Identity;
using ClusterPanel.Infrastructure.Notifications;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Secrets;
using ClusterPanel.Infrastructure.Ssh;
using ClusterPanel.Web;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Commands;
using ClusterPanel.Web.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

// The composition root: the only file that uses Infrastructure. Errors in settings are reported in one sentence.
try
{
    if (CommandLine.NameOf(args) is not null)
    {
        return await CommandLine.RunAsync(
            args,
            RunAsync,
            settings => new(settings, DataOf, BuildTemporaryAsync),
            new PackageReader(TimeProvider.System),
            Console.Out,
            Console.Error
        );
    }

    UnusedMemory.LimitNativeHeaps();
    var builder = NewBuilder(args);
    builder.WebHost.UseStaticWebAssets();
    builder.Configuration.AddCommandLine(args, new Dictionary<string, string> { ["--listen"] = "Panel:Listen" });
    var addresses = ListenAddresses.Read(builder.Configuration);
    builder.WebHost.UseUrls([.. addresses]);
    var ownCertificate = ListenAddresses.NeedCertificate(addresses, builder.Configuration);
    if (ownCertificate)
    {
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.ConfigureHttpsDefaults(https =>
                https.ServerCertificate = kestrel.ApplicationServices.GetRequiredService<ServingCertificate>().Value
            )
        );
    }

    // Errors at startup are reported below, in one sentence. The host would log them as well, with a stack trace.
    var started = false;
    builder.Logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", _ => started);

    CleanConsoleFormatter.Replace(builder.Services);
    AddPanel(builder);
    await using var app = builder.Build();
    app.UsePanelWeb();
    await app.Services.StartDatabaseAsync(CancellationToken.None);
    var setupCode = await app.Services.GetRequiredService<SetupCode>().EnsureAsync(CancellationToken.None);
    await app.StartAsync();
    started = true;
    LocalAccess.Offer(app, app.Services.GetRequiredService<IOptions<PanelOptions>>().Value.EffectiveDataDirectory);
    await StartMessage.WriteAsync(
        app,
        setupCode,
        await FindEarlierAsync(app.Services, CancellationToken.None),
        ownCertificate ? ServingCertificate.Fingerprint(app.Services.GetRequiredService<ServingCertificate>().Value) : null
    );
    ServiceManager.NotifyReady(Environment.GetEnvironmentVariable(ServiceManager.SocketVariable));
    await app.WaitForShutdownAsync();
    return 0;
}
catch (Exception e) when (e is StartRefusedException or WrongSettingException or OptionsValidationException)
{
    return await StartMessage.RefuseAsync(e.Message, CommandLine.NameOf(args));
}
catch (Exception e) when (e is InvalidDataException or UnauthorizedAccessException or FileNotFoundException)
{
    // A settings file that is not JSON, or cannot be read. The inner exception has the line.
    return await StartMessage.RefuseAsync(
        e.InnerException is null ? e.Message : $"{e.Message} {e.GetBaseException().Message}",
        CommandLine.NameOf(args)
    );
}
catch (CryptographicException e)
{
    return await StartMessage.RefuseAsync(
        $"The certificate of the setting Kestrel:Certificates:Default cannot be used: {e.Message.TrimEnd('.')}."
    );
}
catch (IOException e) when (e.InnerException is Microsoft.AspNetCore.Connections.AddressInUseException or SocketException)
{
    return await StartMessage.RefuseAsync($"The setting Panel:Listen names an address that cannot be used: {e.Message.TrimEnd('.')}.");
}
catch (IOException e) when (CommandLine.NameOf(args) is { } name)
{
    return await StartMessage.RefuseAsync(e.Message, name);
}

static WebApplicationBuilder NewBuilder(string[] args)
{
    var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = args, ContentRootPath = ContentRoot.Of(args) });
    KnownSettings.Check(builder.Configuration);
    return builder;
}

static void AddPanel(WebApplicationBuilder builder)
{
    builder.Services.AddPersistence(builder.Configuration);
    builder.Services.AddPanelIdentity();
    builder.Services.AddSsh();
    builder.Services.AddPackages();
    builder.Services.AddBuilds();
    builder.Services.AddNotifications();
    builder.Services.AddClusterApi();
    builder.Services.AddDeployments(builder.Configuration);
    builder.Services.AddPanelWeb<AppUser>();
    builder.Services.AddOpenIdConnectSignIn<AppUser>(builder.Configuration);
    builder.Services.AddSingleton(provider =>
    {
        var code = provider.GetRequiredService<SetupCode>();
        return new FirstRun(
            code.IsNeededAsync,
            code.CreateAdministratorAsync,
            cancellationToken => FindEarlierAsync(provider, cancellationToken),
            provider.GetRequiredService<IAccountStore>(),
            provider.GetRequiredService<ITokenStore>(),
            provider.GetRequiredService<TimeProvider>()
        );
    });
}

static async Task<EarlierPanel?> FindEarlierAsync(IServiceProvider services, CancellationToken cancellationToken) =>
    await services.FindEarlierDataAsync(cancellationToken) is { } found
        ? new(found.Directory, found.Backup, InstalledSettings.AreUsed)
        : null;

static PanelData DataOf(IConfiguration settings)
{
    var panel = new PanelOptions { DataDirectory = settings["Panel:DataDirectory"] ?? "" };
    var isUsed = Array.Exists([panel.SqliteFile, panel.DefaultMasterKeyFile, panel.BackupDirectory], Path.Exists);
    return new(panel.EffectiveDataDirectory, isUsed, !string.IsNullOrEmpty(settings["Database:ConnectionString"]));
}

static async Task<WebApplication> BuildTemporaryAsync(string[] settings, bool changes)
{
    var builder = NewBuilder(settings);

    // Refuses the settings that would add an address.
    ListenAddresses.Read(builder.Configuration);

    // Standard output has only the command's result.
    CleanConsoleFormatter.Replace(builder.Services);
    builder.Logging.AddConsole(o => o.LogToStandardErrorThreshold = LogLevel.Trace);
    builder.Logging.AddFilter<ConsoleLoggerProvider>(level => level >= LogLevel.Error);
    AddPanel(builder);
    builder.Services.AddSingleton<IHostLifetime, TemporaryPanel.Lifetime>().LimitToCommand(changes);
    try
    {
        var app = builder.Build();
        app.UsePanelWeb();
        await app.Services.StartDatabaseAsync(CancellationToken.None);
        return app;
    }
    catch (Exception e) when (e is StartRefusedException or OptionsValidationException)
    {
        throw new CommandException(e.Message);
    }
}

static async Task<int> RunAsync(PanelCommand command)
{
    var builder = NewBuilder(command.Settings);

    // Standard output has only the result, which may be a backup.
    builder.Logging.AddConsole(o => o.LogToStandardErrorThreshold = LogLevel.Trace);
    builder.Services.AddPersistence(builder.Configuration);
    builder.Services.AddPanelIdentity();
    await using var app = builder.Build();
    var (services, cancellationToken) = (app.Services, CancellationToken.None);
    switch (command.Name)
    {
        case PanelCommand.SetupCode:
            await services.StartDatabaseAsync(cancellationToken);
            var code = await services.GetRequiredService<SetupCode>().EnsureAsync(cancellationToken)
                ?? throw new StartRefusedException("There is an administrator already. Sign in, or ask them for an account.");
            var earlier = await FindEarlierAsync(services, cancellationToken);
            await StartMessage.WriteSetupCodeAsync(code, earlier, ListenAddresses.Read(builder.Configuration));
            break;
        case PanelCommand.ResetPassword:
            await services.StartDatabaseAsync(cancellationToken);
            var actor = TokenFile.Actor with { Token = null };
            var password = await services.GetRequiredService<LostPassword>().ResetAsync(command.Argument, actor, cancellationToken);
            await Console.Out.WriteLineAsync($"New password: {password}\nSign in with it, and then choose your own.");
            break;
        case PanelCommand.Listen:
            InstalledSettings.Listen(command.Argument, builder.Configuration, AppContext.BaseDirectory);
            break;
        case PanelCommand.BackUp:
            await BackupFile.WriteAsync(command.Argument, output => services.BackUpDatabaseAsync(output, cancellationToken));
            break;
        case PanelCommand.Restore:
            if (TokenFile.Read(services.GetRequiredService<IOptions<PanelOptions>>().Value.EffectiveDataDirectory) is not null)
            {
                throw new StartRefusedException("A panel uses the database, so nothing was restored: stop all panels first.");
            }

            await BackupFile.ReadAsync(command.Argument, input => services.RestoreDatabaseAsync(input, cancellationToken));
            await Console.Error.WriteLineAsync(
                "Warning: the panel again has the recovery key, the accounts and the tokens that it had at the time of this backup. If you "
                    + "have replaced the key since, new backups would need the old one. Test your copy, or replace the key, "
                    + "on the Backups page."
            );
            break;
        case PanelCommand.RecoveryKeys:
            await Console.Out.WriteLineAsync(services.ListRecoveryKeys());
            break;
        case PanelCommand.RotateMasterKey:
            await Console.Out.WriteLineAsync(
                await services.RotateMasterKeyAsync(command.Argument == PanelCommand.Prepare, cancellationToken)
            );
            break;
        default:
            throw new InvalidOperationException($"The command {command.Name} does nothing.");
    }

    return 0;
}

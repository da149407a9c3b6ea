using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure.Identity;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure;

public static class IdentityServices
{
    /// <summary>Registers Identity. The web project adds the cookies.</summary>
    /// <remarks>Needs <see cref="PersistenceServices.AddPersistence"/>.</remarks>
    public static IServiceCollection AddPanelIdentity(this IServiceCollection services)
    {
        services
            .AddIdentityCore<AppUser>(Configure)
            .AddRoles<IdentityRole>()
            .AddUserStore<PanelUserStore>()
            .AddEntityFrameworkStores<AppDbContext>()
            .AddSignInManager<PanelSignInManager>()
            .AddDefaultTokenProviders();

        // The default of 30 minutes would keep a removed role valid for that long.
        services.Configure<SecurityStampValidatorOptions>(options => options.ValidationInterval = TimeSpan.Zero);
        services.AddSingleton<SetupCode>();
        services.AddSingleton<LostPassword>();
        services.AddSingleton<IRights, Rights>();
        services.AddSingleton<IAccountStore, AccountStore>();
        services.AddSingleton<IExternalAccounts, ExternalAccounts>();
        services.AddScoped<IOwnAccount, OwnAccount>();
        services.AddScoped<AccountService>();
        services.AddScoped<TokenService>();
        return services;
    }

    private static void Configure(IdentityOptions options)
    {
        options.Stores.SchemaVersion = IdentitySchemaVersions.Version3;

        // Anybody could lock an account by typing wrong passwords. ITryLimits slows guessing down instead.
        options.Lockout.MaxFailedAccessAttempts = int.MaxValue;

        // Length, not composition (NIST SP 800-63B §3.1.1.2).
        options.Password.RequiredLength = AccountRules.MinimumPasswordLength;
        options.Password.RequiredUniqueChars = 1;
        options.Password.RequireDigit = false;
        options.Password.RequireLowercase = false;
        options.Password.RequireUppercase = false;
        options.Password.RequireNonAlphanumeric = false;
    }
}
